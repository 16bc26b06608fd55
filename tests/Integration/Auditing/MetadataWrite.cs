using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>One write that a client made, according to Kafka's metadata log. Immutable.</summary>
/// <param name="Text">The write as the tests spell it, such as <c>topic orders: set retention.ms=1</c>.</param>
/// <param name="Pattern">Matches the line of an audit event that names this write.</param>
internal sealed record MetadataWrite(DateTimeOffset Time, string Text, string Pattern)
{
    /// <summary>The configuration keys with which a topic was created. The requested manifest must have them.</summary>
    public IReadOnlyList<string> InitialKeys { get; init; } = [];

    public bool IsNamedBy(string line) => Regex.IsMatch(line, Pattern);
}
