SELECT concat_ws(';', 'quorate1',
  /* Do commits wait, and for how many standbys? */
  concat_ws(',', CASE WHEN pg_is_in_recovery() THEN 'recovery' ELSE 'primary' END,
    current_setting('fsync'), setting, source,
    CASE WHEN names = '' THEN '0'
      ELSE coalesce(substring(names FROM '^[^0-9"]*([0-9]+)[[:space:]]*[(]'), '1') END),
  /* Which standbys are connected, and how far behind? */
  (SELECT string_agg(format('sender,%s,%s,%s,%s,%s',
      translate(application_name, ',;', '??'), host(client_addr),
      CASE WHEN state IS NULL THEN 'hidden'
        WHEN pid IN (SELECT active_pid FROM pg_replication_slots
          WHERE slot_type = 'logical') THEN 'logical'
        WHEN replay_lsn IS NULL THEN 'backup' ELSE 'standby' END,
      sync_state,
      CASE WHEN NOT pg_is_in_recovery()
        THEN pg_wal_lsn_diff(pg_current_wal_lsn(), flush_lsn) END),
    ';' ORDER BY application_name) FROM pg_stat_replication),
  /* Does a role or a database have its own setting? */
  (SELECT string_agg(format('override,%s,%s,%s', translate(rolname, ',;', '__'),
      translate(datname, ',;', '__'), lower(split_part(config, '=', 2))), ';')
    FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS config
    LEFT JOIN pg_roles r ON r.oid = setrole
    LEFT JOIN pg_database d ON d.oid = setdatabase
    WHERE config LIKE 'synchronous_commit=%'),
  'end;') AS paste_this
FROM pg_settings, current_setting('synchronous_standby_names') AS names
WHERE name = 'synchronous_commit';
