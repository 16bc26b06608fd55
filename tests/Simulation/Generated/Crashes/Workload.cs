using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>One operation whose writes the sweep disturbs. Immutable.</summary>
/// <param name="Name">Contains no spaces.</param>
/// <param name="Setup">The steps that lead to the state before the operation. They run without faults.</param>
/// <param name="Step">The operation.</param>
/// <param name="Next">
/// The commit that follows, if any. It often reverses the operation, so an outdated view of the operation is harmful.
/// </param>
internal sealed record Workload(
    string Name,
    string Prerequisites,
    ImmutableArray<HistoryStep> Setup,
    HistoryStep Step,
    HistoryStep? Next
)
{
    /// <summary>How long a timer continues the operation after the platform is first at rest.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>Puts a bug into the ports of each process, to prove that the sweep detects it.</summary>
    public Func<string, ProcessPorts, ProcessPorts>? Bug { get; init; }

    /// <summary>Whether the next commit can be pushed during the operation. An incident cannot.</summary>
    public bool CanOverlap => Next is { Incidents.IsEmpty: true } && Step.Incidents.IsEmpty && !Setup.IsEmpty;

    /// <summary>Returns one step of a history as a workload.</summary>
    public static Workload Of(GeneratedHistory history, int step) =>
        new(
            $"{history.Name.Replace(' ', '-')}@{step}",
            history.Prerequisites,
            history.Steps[..step],
            history.Steps[step],
            history.Steps.ElementAtOrDefault(step + 1)
        );
}
