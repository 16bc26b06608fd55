using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Planning;

/// <summary>Changes the log levels of running pods, without a restart. Immutable.</summary>
/// <param name="Pods">At least one pod. All have the same desired levels.</param>
public sealed record SetLogLevels(ImmutableArray<PodLogLevels> Pods) : Effect, IServerConfigEffect
{
    public override RiskClass Risk => RiskClass.Safe;

    public override string Describe()
    {
        var levels = Pods[0].Levels.Select(level => $"{level.Key}={Print.EnumValue(level.Value)}");
        return $"set the log levels of {string.Join(", ", Pods.Select(pod => pod.Pod.Key.Name))} to "
            + string.Join(", ", levels.DefaultIfEmpty("the default"));
    }

    /// <summary>Returns one effect for each set of levels.</summary>
    internal static IEnumerable<SetLogLevels> For(IEnumerable<PodLogLevels> pods) =>
        pods.OrderBy(pod => pod.Pod.Key.Name, StringComparer.Ordinal)
            .GroupBy(pod => string.Join(',', pod.Levels), StringComparer.Ordinal)
            .Select(same => new SetLogLevels(same.ToImmutableArray()));
}
