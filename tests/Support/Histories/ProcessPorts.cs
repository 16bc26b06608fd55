namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>The clients through which one incarnation of a process reaches the simulated servers. Immutable.</summary>
internal sealed record ProcessPorts(
    IKubernetesApi Kubernetes,
    IKafkaAdminProvider Kafka,
    IConnectApiProvider Connect,
    IBackupApi Backups,
    IEventPublisher Events
);
