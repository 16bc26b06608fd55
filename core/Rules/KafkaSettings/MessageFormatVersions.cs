using System.Collections.Frozen;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// The values of <c>log.message.format.version</c> and <c>message.format.version</c>, which only Kafka 3.9 has.
/// Source: <c>MetadataVersion.fromVersionString</c> of Kafka 3.9.2.
/// </summary>
internal static class MessageFormatVersions
{
    public const string Expected = "must be a Kafka release up to 3.9, such as 3.0; or remove it, as Kafka ignores it";

    /// <summary>Each release with its number of internal versions: IV0, IV1 and so on.</summary>
    private static readonly (string Release, int Count)[] Releases =
    [
        ("0.8.0", 0),
        ("0.8.1", 0),
        ("0.8.2", 0),
        ("0.9.0", 0),
        ("0.10.0", 2),
        ("0.10.1", 3),
        ("0.10.2", 1),
        ("0.11.0", 3),
        ("1.0", 1),
        ("1.1", 1),
        ("2.0", 2),
        ("2.1", 3),
        ("2.2", 2),
        ("2.3", 2),
        ("2.4", 2),
        ("2.5", 1),
        ("2.6", 1),
        ("2.7", 3),
        ("2.8", 2),
        ("3.0", 2),
        ("3.1", 1),
        ("3.2", 1),
        ("3.3", 4),
        ("3.4", 1),
        ("3.5", 3),
        ("3.6", 3),
        ("3.7", 5),
        ("3.8", 1),
        ("3.9", 1),
    ];

    private static readonly FrozenSet<string> Names = Releases
        .SelectMany(entry => Enumerable.Range(0, entry.Count).Select(number => $"{entry.Release}-IV{number}"))
        .Concat(Releases.Select(entry => entry.Release))
        .Concat(["4.0-IV0", "4.0-IV1"])
        .ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Returns whether Kafka accepts the value. Kafka ignores the patch number.</summary>
    public static bool IsValid(string text)
    {
        var segments = text.StartsWith("0.", StringComparison.Ordinal) ? 3 : 2;
        var parts = text.TrimEnd('.').Split('.');
        return Names.Contains(parts.Length <= segments ? text : string.Join('.', parts[..segments]));
    }
}
