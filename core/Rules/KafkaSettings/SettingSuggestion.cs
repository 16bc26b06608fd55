using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Suggests the known setting whose name is closest to a mistyped name.</summary>
internal static class SettingSuggestion
{
    // This is longer than any Kafka setting name. It limits the work that a malicious manifest can cause.
    private const int MaxNameLength = 80;

    /// <summary>
    /// Returns the closest name, or null if none is close. A name may differ by two edits or by one edit in five
    /// characters, whichever is more.
    /// </summary>
    public static string? Nearest(SettingScope scope, KafkaVersion version, string name)
    {
        if (name.Length is 0 or > MaxNameLength)
            return null;
        if (Counterpart(scope, version, name) is { } counterpart)
            return counterpart;
        var limit = Math.Max(2, name.Length / 5);
        return SettingTable
            .NamesOf(scope, version)
            .Where(known => Math.Abs(known.Length - name.Length) <= limit)
            .Select(known => (Name: known, Distance: WordSuggestion.Distance(name, known)))
            .Where(candidate => candidate.Distance <= limit)
            .OrderBy(candidate => candidate.Distance)
            .ThenBy(candidate => candidate.Name, StringComparer.Ordinal)
            .Select(candidate => candidate.Name)
            .FirstOrDefault();
    }

    /// <summary>Returns the broker's name for a topic setting that is set on a cluster, and the reverse.</summary>
    private static string? Counterpart(SettingScope scope, KafkaVersion version, string name)
    {
        if (scope == SettingScope.Broker)
            return SettingTable.Find(SettingScope.Topic, version, name)?.BrokerName;
        var brokerName = name switch
        {
            "log.retention.hours" or "log.retention.minutes" => "log.retention.ms",
            "log.roll.hours" => "log.roll.ms",
            "log.roll.jitter.hours" => "log.roll.jitter.ms",
            _ => name,
        };
        return SettingTable
            .Of(SettingScope.Topic, version)
            .FirstOrDefault(known => known.BrokerName == brokerName)
            ?.Name;
    }
}
