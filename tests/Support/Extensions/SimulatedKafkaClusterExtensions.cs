using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Replicas;

namespace GitOpsKafka.Tests.Support;

/// <summary>Inspects a simulated Kafka cluster, and injects faults into it.</summary>
internal static class SimulatedKafkaClusterExtensions
{
    extension(SimulatedKafkaCluster cluster)
    {
        /// <summary>How often the controller quorum lost its majority.</summary>
        public int QuorumLosses => cluster.Read(() => cluster.Quorum.Losses);

        /// <summary>Each step of a migration after which real Kafka would have lost metadata or failed.</summary>
        public IReadOnlyList<string> MigrationMistakes =>
            cluster.Read<IReadOnlyList<string>>(() => [.. cluster.Migration.Mistakes]);

        /// <inheritdoc cref="SimulatedLogDirs.AbandonedReplicas"/>
        public int AbandonedReplicas => cluster.Read(() => cluster.Placement.AbandonedReplicas);

        /// <summary>Returns the names of the topics that have a replica on the broker.</summary>
        public ImmutableArray<string> TopicsOn(int broker) =>
            cluster.Read(() =>
                cluster
                    .Topics.Health.Where(health => health.Partition.Replicas.Contains(broker))
                    .Select(health => health.Topic)
                    .Distinct()
                    .ToImmutableArray()
            );

        /// <summary>Returns the registered brokers, including those that are down.</summary>
        public ImmutableArray<int> RegisteredBrokers() => cluster.Read(() => cluster.Brokers.Registered);

        /// <summary>Returns the configuration that a broker runs with, even if the broker is unreachable.</summary>
        public ImmutableSortedDictionary<string, BrokerSetting> SettingsOf(int broker) =>
            cluster.Read(() => cluster.Settings.ForBroker(broker));

        /// <summary>Returns whether a client can authenticate with this user name and password.</summary>
        public bool Accepts(string user, string password) => cluster.Read(() => cluster.Users.Accepts(user, password));

        /// <summary>Returns whether any broker has a password for the user.</summary>
        public bool HasPassword(string user) => cluster.Read(() => cluster.Users.PasswordOf(user) is not null);

        /// <summary>Makes one broker lose its SCRAM passwords, as a restart can.</summary>
        /// <inheritdoc cref="SimulatedUsers.LosePasswords" path="/param"/>
        public void LosePasswords(bool onRespondingBroker = false)
        {
            lock (cluster.Gate)
                cluster.Users.LosePasswords(onRespondingBroker);
        }

        /// <summary>Replaces the sizes that the brokers report for their log directories.</summary>
        public void MeasureDisksWith(DiskMeter meter)
        {
            lock (cluster.Gate)
                cluster.Placement.MeasureDisk = meter;
        }

        /// <summary>Deletes a consumer group, if it exists.</summary>
        public void DeleteGroup(string id)
        {
            lock (cluster.Gate)
                cluster.Groups.Delete(id);
        }

        /// <summary>Removes the newest records of a partition, as an unclean leader election does.</summary>
        /// <exception cref="ArgumentException">The topic does not exist.</exception>
        public void LoseRecords(PartitionId partition, int records)
        {
            lock (cluster.Gate)
            {
                var topic = cluster.Topics.Find(partition.Topic)
                    ?? throw new ArgumentException($"{partition} does not exist.", nameof(partition));
                topic.Partitions[partition.Number].LoseRecords(records);
            }
        }

        /// <summary>
        /// Applies what has happened since the last request, and removes the stored records that the configuration no
        /// longer retains.
        /// </summary>
        public void Advance()
        {
            lock (cluster.Gate)
            {
                cluster.Replication.AdvanceTo(cluster.Now);
                foreach (var (topic, partition) in cluster.Topics.Partitions)
                {
                    if (partition.Records.Count > 0 && partition.View.Leader is { } leader)
                        CleanupPolicy
                            .Of(topic.Config, name => cluster.Settings.ValueOf(leader, name))
                            .ApplyTo(partition.Records);
                }
            }
        }

        /// <summary>Erases the disk of a node that is down, with the partitions that have no other replica.</summary>
        public void LoseDisk(KafkaNode node)
        {
            if (node.IsZooKeeper)
                return;
            lock (cluster.Gate)
            {
                cluster.Quorum.LoseDisk(node.Id);
                foreach (var (_, partition) in cluster.Topics.Partitions)
                {
                    if (partition.View.Replicas is [var only] && only == node.Id)
                        partition.Records.Lose();
                }
            }
        }

        /// <summary>
        /// Simulates the failure of the node's machine. The node does not respond until its pod has been observed as not
        /// ready.
        /// </summary>
        public void MakeUnresponsive(KafkaNode node)
        {
            if (node.IsZooKeeper)
                return;
            lock (cluster.Gate)
            {
                cluster.Replication.AdvanceTo(cluster.Now);
                cluster.Brokers.Unresponsive.Add(node.Id, cluster.Now);
                cluster.Quorum.OnNodeChanged(node, isReady: false, cluster.Now);
            }
        }
    }
}
