using System.Collections.Immutable;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rendering;

/// <summary>A pod with the log levels that it should have. Immutable.</summary>
/// <param name="Levels">The result of <see cref="Logging.LevelsOf"/>.</param>
public sealed record PodLogLevels(KubeObject Pod, ImmutableArray<KeyValuePair<string, LoggerLevel>> Levels)
{
    /// <summary>The desired value of <see cref="NodeAnnotations.LogLevels"/>; null if no level is declared.</summary>
    public string? Hash => Levels.IsEmpty ? null : TextHash.Of(string.Join(',', Levels))[..16];

    /// <summary>Also true if no level was ever declared. Such a pod's levels are left to its operators.</summary>
    public bool IsRecorded => RecordedHash == Hash;

    public bool IsRunning => Pod.IsConditionTrue("Ready") && !Pod.IsTerminating;

    public string? RecordedHash => Pod.Annotation(NodeAnnotations.LogLevels);

    /// <summary>Whether the pod runs, and has not confirmed its levels.</summary>
    public bool IsDue => IsRunning && !IsRecorded;

    /// <summary>Returns the pod as it is after a worker has set its levels.</summary>
    internal KubeObject AssumeRecorded()
    {
        var json = Pod.ToNode();
        (json["metadata"]!["annotations"] ??= new JsonObject())[NodeAnnotations.LogLevels] = Hash;
        return KubeObject.Of(ResourceType.Pods, json);
    }
}
