using System.Text.Json.Serialization;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>One reason why a resource is not in its desired state. The property names are a stable interface.</summary>
/// <param name="Resource">The resource that has the problem. It can be a dependency or a source.</param>
/// <param name="Level">Neutral for a note that does not indicate a problem.</param>
/// <param name="Reason">One word in CamelCase.</param>
public sealed record StatusFinding(ResourceKey Resource, StatusLevel Level, string Reason, string Message)
{
    /// <summary>The type of the condition that reports the problem; null if no condition does.</summary>
    public string? Condition { get; init; }

    /// <summary>When the problem began; null if that is unknown.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>What to do; null if no action is known.</summary>
    public string? Remedy { get; init; }

    /// <summary>Whether a start or a running change explains the finding. Absent if it does not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool InProgress => Type == AttentionType.InProgress;

    /// <summary>The result of the <see cref="FindingClassifier"/>; null if the finding has another origin.</summary>
    internal AttentionType? Type { get; init; }
}
