using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Certificates;

/// <summary>The names by which one node is reachable. Immutable.</summary>
/// <param name="Pod">The name of the node's pod.</param>
/// <param name="Names">The DNS names and IP addresses, in any order.</param>
public sealed record NodeNames(string Pod, ImmutableArray<string> Names);
