namespace GitOpsKafka.Core.EventClusters;

/// <summary>The values from which the default manifests of the event cluster are built. Immutable.</summary>
/// <param name="Namespace">The namespace in which GitOpsKafka is installed.</param>
/// <param name="Replicas">The number of nodes, each of which is a broker and a controller.</param>
/// <param name="Image">Null for the default image of the version.</param>
/// <param name="StorageClass">Null for the default class.</param>
/// <param name="Template">The pod template of the nodes; null for none.</param>
/// <param name="Topic">The name of the event topic in Kafka.</param>
/// <param name="MaxMessageBytes">The size of the largest record batch that the topic must accept.</param>
public sealed record EventClusterSettings(
    string Namespace,
    int Replicas,
    string Version,
    string? Image,
    string StorageSize,
    string? StorageClass,
    string Memory,
    string Heap,
    JsonElement? Template,
    string Topic,
    int Partitions,
    int MaxMessageBytes
);
