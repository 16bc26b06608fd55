namespace GitOpsKafka.Core.Certificates;

/// <summary>The names by which one node is reachable. Immutable.</summary>
/// <param name="Pod">The name of the node's pod.</param>
/// <param name="Names">The DNS names and IP addresses, in any order.</param>
public sealed record NodeNames(string Pod, ImmutableArray<string> Names)
{
    /// <summary>The common name of the node's certificate; null for the name of the pod.</summary>
    public string? CommonName { get; init; }

    /// <summary>Whether the other nodes may deny the node while its certificate has another common name.</summary>
    public bool NeedsCommonName { get; init; }
}
