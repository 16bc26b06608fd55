namespace GitOpsKafka.Platform.Rules.KafkaSettings;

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
            .Select(known => (Name: known, Distance: Distance(name, known, limit)))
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
            .NamesOf(SettingScope.Topic, version)
            .FirstOrDefault(known => SettingTable.Find(SettingScope.Topic, version, known)?.BrokerName == brokerName);
    }

    /// <summary>
    /// Computes the Levenshtein distance with a single row. It stops when a whole row exceeds the limit, because the
    /// distance can only increase from there.
    /// </summary>
    private static int Distance(string left, string right, int limit)
    {
        Span<int> row = stackalloc int[right.Length + 1];
        for (var j = 0; j <= right.Length; j++)
            row[j] = j;
        for (var i = 1; i <= left.Length; i++)
        {
            var diagonal = row[0];
            var rowMinimum = row[0] = i;
            for (var j = 1; j <= right.Length; j++)
            {
                var above = row[j];
                row[j] = Math.Min(Math.Min(above, row[j - 1]) + 1, diagonal + (left[i - 1] == right[j - 1] ? 0 : 1));
                diagonal = above;
                rowMinimum = Math.Min(rowMinimum, row[j]);
            }

            if (rowMinimum > limit)
                return rowMinimum;
        }

        return row[right.Length];
    }
}
