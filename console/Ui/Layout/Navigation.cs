using GitOpsKafka.Ui.Components;

namespace GitOpsKafka.Ui.Layout;

/// <summary>The entries of the sidebar.</summary>
internal static class Navigation
{
    public static IReadOnlyList<Section> Sections { get; } =
    [
        new(
            "Platform",
            [
                new("Overview", Links.Overview, IconName.Overview, 'o', "/sources"),
                new("Clusters", Links.Clusters, IconName.Cluster, 'l'),
                new("Needs attention", Links.Attention, IconName.Warning, 'n'),
                new("Operations", Links.Operations, IconName.Clock, 'r'),
            ]
        ),
        new(
            "Resources",
            [
                new("Topics", Links.Topics, IconName.Topic, 't'),
                new("Consumer groups", Links.Groups, IconName.Group, 'g'),
                new("Users", Links.Users, IconName.User, 'u'),
                new("Connectors", Links.Connectors, IconName.Connector, 'k'),
                new("Schemas", Links.Schemas, IconName.Schema, 's'),
                new("Backups", Links.Backups, IconName.Backup, 'b', Links.Restores),
            ]
        ),
        new(
            "Teams",
            [
                new("Usage", Links.Usage, IconName.Usage, 'e'),
                new("New topic", Links.NewTopic, IconName.Topic, 'w'),
                new("New access", Links.Access, IconName.User, 'x'),
            ]
        ),
        new(
            "History",
            [
                new("Commits", Links.Commits, IconName.Commit, 'c'),
                new("Changes", Links.Changes, IconName.Change, 'h'),
                new("Audit log", Links.Audit, IconName.Log, 'a'),
                new("Past state", Links.PastState(), IconName.Clock, 'p'),
                new("Verification", Links.Verification, IconName.Shield, 'v'),
            ]
        ),
    ];

    public static IEnumerable<Entry> Entries => Sections.SelectMany(section => section.Entries);

    /// <summary>Returns the most specific entry that a path belongs to, or null if there is none.</summary>
    public static Entry? EntryOf(string path) =>
        Entries
            .Where(entry => entry.OtherPaths.Append(entry.Url).Any(prefix => IsUnder(path, prefix)))
            .MaxBy(entry => entry.Url.Length);

    private static bool IsUnder(string path, string prefix) =>
        path == prefix || path.StartsWith($"{prefix}/", StringComparison.Ordinal);

    public sealed record Section(string Title, IReadOnlyList<Entry> Entries);

    /// <param name="Key">The key that opens the entry when it is pressed after <c>g</c>.</param>
    /// <param name="OtherPaths">The prefixes of further pages that belong to the entry.</param>
    public sealed record Entry(string Title, string Url, IconName Icon, char Key, params string[] OtherPaths);
}
