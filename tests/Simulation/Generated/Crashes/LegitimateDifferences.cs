using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>The differences from the reference run that a fault may cause, each with its reason.</summary>
internal static class LegitimateDifferences
{
    public static bool Contains(SnapshotDifference difference) => difference.Category == "";
}
