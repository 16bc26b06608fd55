using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds;

/// <summary>The definition of a kind that runs pods. The general rules for pods apply to such a kind.</summary>
public interface IWorkloadKind
{
    /// <summary>Returns the groups of identical pods that the resource specifies.</summary>
    PodGroup[] PodGroupsOf(Resource resource);

    /// <summary>Returns <c>spec.driftDetection</c>, or null if it is not set.</summary>
    DriftDetection? DriftDetectionOf(Resource resource);

    /// <summary>Returns whether an autoscaler may set the replica count when the manifest omits it.</summary>
    bool IsExternallyScalable(Resource resource);

    /// <summary>Whether a live resource keeps its replica count when its manifest no longer has one.</summary>
    bool KeepsOmittedReplicas => false;

    /// <summary>Returns a copy of the resource with another value in <see cref="ScalePaths.SpecReplicas"/>.</summary>
    Resource WithReplicas(Resource resource, int replicas);
}
