using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>
/// The related resources from which Connect workers are rendered, in addition to the KafkaConnect. Immutable.
/// </summary>
/// <param name="Cluster">Null if the workers use a cluster that is not a KafkaCluster.</param>
/// <param name="User">The user as which the workers connect, or null if they have no KafkaUser.</param>
/// <param name="RegistryUrl">The schema registry for the converters, or null if they use none.</param>
public sealed record ConnectDependencies(KafkaCluster? Cluster, KafkaUser? User, string? RegistryUrl);
