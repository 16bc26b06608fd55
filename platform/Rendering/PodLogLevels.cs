using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rendering;

/// <summary>A pod with the log levels that it should have. Immutable.</summary>
/// <param name="Levels">The result of <see cref="Logging.LevelsOf"/>.</param>
public sealed record PodLogLevels(KubeObject Pod, ImmutableArray<KeyValuePair<string, LoggerLevel>> Levels)
{
    /// <summary>The desired value of <see cref="NodeAnnotations.LogLevels"/>; null if no level is declared.</summary>
    public string? Hash => Levels.IsEmpty ? null : TextHash.Of(string.Join(',', Levels))[..16];

    /// <summary>
    /// Whether levels are declared, or were declared before. The levels of other pods are left to their operators.
    /// </summary>
    public bool IsManaged => !Levels.IsEmpty || RecordedHash is not null;

    public bool IsRecorded => RecordedHash == Hash;

    public bool IsRunning => Pod.IsConditionTrue("Ready") && !Pod.IsTerminating;

    public string? RecordedHash => Pod.Annotation(NodeAnnotations.LogLevels);
}
