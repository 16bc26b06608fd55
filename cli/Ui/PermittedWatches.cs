using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries;

namespace GitOpsKafka.Cli.Ui;

/// <summary>What the user's kubeconfig may list and watch, and what the console lacks as a result. Immutable.</summary>
internal sealed record PermittedWatches(ImmutableArray<WatchScope> Scopes, ImmutableArray<DataSourceProblem> Problems);
