using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Recognizes the common names that the internal ports map to a node. Pure.</summary>
internal static partial class NodePrincipalNames
{
    /// <summary>Returns whether a present or future node of the cluster, in any pool, can have the name.</summary>
    public static bool Matches(string cluster, string name) =>
        name.StartsWith(cluster, StringComparison.Ordinal) && Suffix().IsMatch(name.AsSpan(cluster.Length));

    public static bool MatchesAnyCluster(string name) =>
        Enumerable.Range(0, name.Length).Any(start => Suffix().IsMatch(name.AsSpan(start)));

    [GeneratedRegex(@"\A-(controllers|brokers(-[-a-z0-9]+)?)-[0-9]+\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Suffix();
}
