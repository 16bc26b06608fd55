namespace GitOpsKafka.Backup.Capture.Offsets;

/// <summary>Describes the groups that Kafka does not let a backup read. Pure.</summary>
internal static class SkippedGroups
{
    private const int MaxNames = 5;

    /// <param name="reported">An earlier checkpoint, whose skipped groups are not named again.</param>
    /// <returns>Null if there is nothing to report.</returns>
    public static JobFault? Describe(Checkpoint? checkpoint, Checkpoint? reported = null)
    {
        var parts = new List<string>();
        AddPart("offsets", (checkpoint?.UnreadableGroups ?? []).Except(reported?.UnreadableGroups ?? []));
        AddPart("configuration", WithoutConfiguration(checkpoint).Except(WithoutConfiguration(reported)));
        if (parts.Count == 0)
            return null;
        return new JobFault(
            BackupReasons.GroupsUnreadable,
            $"The backup skips {string.Join(" and ", parts)}, because Kafka rejects the requests. "
                + "Allow Describe and DescribeConfigs on those groups, or exclude them."
        );

        void AddPart(string part, IEnumerable<string> groups)
        {
            var names = groups.ToList();
            var listed = (names.Count > MaxNames ? "such as " : "") + string.Join(", ", names.Take(MaxNames));
            if (names.Count > 0)
                parts.Add($"the {part} of {Print.Count(names.Count, "group")} ({listed})");
        }
    }

    private static IEnumerable<string> WithoutConfiguration(Checkpoint? checkpoint) =>
        (checkpoint?.Groups ?? []).Where(group => group.IsConfigurationUnreadable).Select(group => group.Name);
}
