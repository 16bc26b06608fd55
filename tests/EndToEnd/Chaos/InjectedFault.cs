using GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

namespace GitOpsKafka.Tests.EndToEnd.Chaos;

/// <summary>A fault that has ended. Immutable.</summary>
/// <param name="From">When the injection began.</param>
/// <param name="Injected">When the fault had taken effect.</param>
/// <param name="Until">When the healing began.</param>
/// <param name="Healed">When the healing was complete.</param>
internal sealed record InjectedFault(
    IFault Fault,
    DateTimeOffset From,
    DateTimeOffset Injected,
    DateTimeOffset Until,
    DateTimeOffset Healed
);
