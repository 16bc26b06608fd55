using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Ui.Pages.Resources;

/// <summary>The words and formats that the pages about resources share. Pure.</summary>
public static class ResourceText
{
    /// <summary>Returns the title of the list of a kind.</summary>
    public static string Plural(string kind) =>
        kind switch
        {
            "GitSource" => "Sources",
            "KafkaCluster" => "Clusters",
            "ExternalKafkaCluster" => "External clusters",
            "KafkaTopic" => "Topics",
            "KafkaUser" => "Users",
            "SchemaRegistry" => "Schema registries",
            "KafkaConnect" => "Connect clusters",
            "KafkaConnector" => "Connectors",
            "RestProxy" => "REST proxies",
            "KafkaBackup" => "Backups",
            "KafkaRestore" => "Restores",
            "KafkaMirror" => "Mirrors",
            "KafkaGroup" => "Group resources",
            _ => $"{kind}s",
        };

    /// <summary>Returns the label of a field that refers to a resource of a kind.</summary>
    public static string Singular(string kind) =>
        kind switch
        {
            "KafkaCluster" or "ExternalKafkaCluster" => "Cluster",
            "KafkaUser" => "User",
            "SchemaRegistry" => "Registry",
            "KafkaConnect" => "Connect cluster",
            "KafkaBackup" => "Backup",
            _ => kind,
        };

    /// <summary>Returns an enum value as a manifest writes it.</summary>
    public static string ManifestValue<T>(T value)
        where T : struct, Enum => JsonSerializer.SerializeToElement(value, ResourceJson.Options).ToString();

    public static string Seconds(double? seconds) =>
        Format.Duration(seconds is { } known ? TimeSpan.FromSeconds(Math.Round(known, known < 10 ? 1 : 0)) : null);

    public static string Milliseconds(double? milliseconds) =>
        Format.Duration(milliseconds is { } known ? TimeSpan.FromMilliseconds(known) : null);

    public static string Figure(double value) => value.ToString("#,0.#", CultureInfo.InvariantCulture);

    /// <summary>Formats an identifier, which has no thousands separators.</summary>
    public static string Id(int? id) => id?.ToString(CultureInfo.InvariantCulture) ?? Format.Unknown;

    public static string YesOrNo(bool value) => value ? "Yes" : "No";

    public static string Brokers(IEnumerable<int> ids) =>
        string.Join(", ", ids) is { Length: > 0 } text ? text : Format.Unknown;

    public static string Selection(NameSelection selection)
    {
        var included = selection.Include.Count == 0 ? "All" : string.Join(", ", selection.Include);
        return selection.Exclude.Count == 0 ? included : $"{included}, except {string.Join(", ", selection.Exclude)}";
    }

    /// <summary>Returns how much attention a condition needs. For some types, True is the problem.</summary>
    public static StatusLevel LevelOf(Condition condition) =>
        (condition.Type, condition.Status) switch
        {
            ("Stalled" or "Blocked" or "RetryPending", "True") => StatusLevel.Error,
            ("Reconciling", "True") => StatusLevel.Neutral,
            ("Stalled" or "Blocked" or "RetryPending" or "Reconciling", _) => StatusLevel.Inactive,
            (_, "True") => StatusLevel.Success,
            (_, "False") => StatusLevel.Error,
            _ => StatusLevel.Warning,
        };

    public static (string Text, StatusLevel Level) Describe(TopicPermission permission) =>
        permission.Scope switch
        {
            PermissionScope.Allowed => ("Allowed", StatusLevel.Success),
            PermissionScope.OnlyFromHosts => ("Only from", StatusLevel.Warning),
            PermissionScope.ExceptFromHosts => ("Except from", StatusLevel.Warning),
            PermissionScope.Denied => ("Denied", StatusLevel.Error),
            _ => ("No access", StatusLevel.Inactive),
        };

    public static (string Text, StatusLevel Level) Describe(NodeRestart restart) =>
        restart switch
        {
            { Problem: not null, Phase: not RestartPhase.Stopping } => ("Down", StatusLevel.Error),
            { Phase: RestartPhase.Pending } => ("Waiting", StatusLevel.Inactive),
            { Phase: RestartPhase.Held } => ("Held", StatusLevel.Warning),
            { Phase: RestartPhase.Stopping } => ("Stopping", StatusLevel.Neutral),
            { Phase: RestartPhase.Starting } => ("Starting", StatusLevel.Neutral),
            _ => ("Up to date", StatusLevel.Success),
        };

    /// <summary>Describes how far the highest value exceeds the average. Null if a value is unknown.</summary>
    public static string? Imbalance(IReadOnlyList<double?> values)
    {
        if (values.Count < 2 || values.Contains(null) || values.Average() is not (> 0 and var average))
            return null;
        var excess = Math.Round(100 * ((values.Max()!.Value / average) - 1));
        return excess == 0 ? "even" : $"max {Figure(excess)}% above average";
    }
}
