using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// Recognizes the topics that servers create for their own state, but that Kafka does not mark as internal. Pure.
/// </summary>
internal static partial class InternalTopics
{
    public static bool Contains(string name) => name == BusOptions.DefaultTopic || Names().IsMatch(name);

    /// <summary>Matches the topics of vendors, schema registries, Kafka Connect and MirrorMaker 2.</summary>
    [GeneratedRegex(
        @"^(__|_confluent|_redpanda|_schemas\z|connect-(cluster-)?(configs|offsets|status)\z|mm2-.+\.internal\z)"
            + @"|\.checkpoints\.internal\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Names();
}
