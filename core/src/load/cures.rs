//! Applies a cure to the busiest node, its busiest partition, or that partition's busiest key.

use super::{
    cluster::{Origin, Partition},
    step::Simulation,
    traffic::{Cause, NEXT_KEY},
};
use crate::{scenario::Cure, util::distinct};
use alloc::vec::Vec;

/// The biggest node that money can buy, as a multiple of the original.
pub const MAX_SPEED: u32 = 4;

/// A cure that was applied.
#[derive(Clone, Debug, PartialEq)]
pub struct CureEvent {
    pub at_ns: u64,
    pub cure: Cure,
    /// Why the partition was the busiest.
    pub cause: Cause,
    /// The number of partitions that the keys of a salted key landed on.
    pub partitions: u32,
    /// False if there was nothing to apply the cure to, such as no bigger node or no key to salt.
    pub is_applied: bool,
}

impl Simulation<'_> {
    pub(super) fn apply(&mut self, at_ns: u64, cure: Cure) -> Option<CureEvent> {
        let server = self.busiest_server()?;
        let partition = self.busiest_partition(server)?;
        let (cause, stream) = (self.demand[partition].cause.clone(), self.demand[partition].busiest_stream);
        let stream = stream.filter(|_| cause != Cause::ManyKeys);
        let key = stream.filter(|_| cause != Cause::Newest);
        let mut event = CureEvent { at_ns, cure, cause, partitions: 0, is_applied: true };
        match (cure, key) {
            (Cure::Bigger, _) if self.cluster.servers[server].speed < MAX_SPEED => {
                self.cluster.servers[server].speed *= 2;
            }
            (Cure::Replicas(count), _) => {
                let copies = self.cluster.add_new(count as usize, Origin::CopyOf(server));
                self.cluster.partitions[partition].replicas.extend(copies);
                self.cluster.partitions[partition].reads_from_followers = true;
            }
            (Cure::Split, _) => self.split(server, partition, stream.filter(|_| key.is_none())),
            (Cure::Salt(count), Some(key)) => {
                let positions = self.traffic.salt(key, count);
                event.partitions =
                    distinct(positions.into_iter().map(|at| self.cluster.partition_at(at))).len() as u32;
            }
            (Cure::Isolate, Some(key)) => {
                let (position, rest) =
                    (self.traffic.streams[key].position, self.cluster.partitions[partition].replicas.clone());
                self.cut(partition, position + NEXT_KEY, rest);
                self.split_off(server, partition, position);
            }
            (Cure::Compound, _) => self.traffic.use_compound_keys(),
            (Cure::Cache, _) => self.traffic.is_cached = true,
            (Cure::Coalesce, _) => self.traffic.is_coalesced = true,
            (Cure::Adaptive, _) => self.is_adaptive = true,
            (Cure::Bigger | Cure::Salt(_) | Cure::Isolate, _) => event.is_applied = false,
        }
        Some(event)
    }

    /// Splits a partition in the middle. If it gets the `newest` keys, it splits at the present, and all later keys go to the new
    /// partition.
    fn split(&mut self, server: usize, partition: usize, newest: Option<usize>) {
        let mut position = self.cluster.partitions[partition].from + self.cluster.width(partition) / 2.0;
        if let Some(newest) = newest.map(|at| &mut self.traffic.streams[at]) {
            position = newest.position;
            newest.position = position.midpoint(1.0);
        }
        self.split_off(server, partition, position);
    }

    /// Gives the keys from `position` on to as many new nodes as the partition has replicas.
    fn split_off(&mut self, server: usize, partition: usize, position: f64) {
        let nodes =
            self.cluster.add_new(self.cluster.partitions[partition].replicas.len(), Origin::SplitOff(server));
        self.cut(partition, position, nodes);
    }

    /// Gives a partition's keys from `from` on to `replicas`. It never makes an empty partition, which no position could name.
    fn cut(&mut self, partition: usize, from: f64, replicas: Vec<usize>) {
        let partitions = &mut self.cluster.partitions;
        if from <= partitions[partition].from {
            partitions[partition].replicas = replicas;
        } else if from < partitions.get(partition + 1).map_or(1.0, |next| next.from) {
            let reads_from_followers = partitions[partition].reads_from_followers;
            partitions.insert(partition + 1, Partition { from, replicas, reads_from_followers });
            self.clients.insert(partition + 1, self.new_clients());
        }
    }
}
