ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 ("pg2", "pg3")';
ALTER SYSTEM SET synchronous_commit = on;
SELECT pg_reload_conf();
