using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>A group of identical pods that a resource specifies, with their path in the resource. Immutable.</summary>
public sealed record PodGroup(FieldPath Path, ComputeResources? Resources, PodTemplate? Template)
{
    /// <summary>Null if the pods run no JVM, or keep its defaults.</summary>
    public JvmOptions? Jvm { get; init; }

    /// <summary>The kinds that have pods.</summary>
    public static ImmutableArray<string> Kinds { get; } =
    [.. ResourceKinds.All.Where(kind => kind is IWorkloadKind).Select(kind => kind.Name)];

    /// <summary>Returns the pod groups of a resource. The result is empty if its kind runs no pods.</summary>
    public static PodGroup[] Of(Resource resource) =>
        ResourceKinds.Of(resource) is IWorkloadKind kind ? kind.PodGroupsOf(resource) : [];

    /// <summary>Checks each pod template that a resource has, at its path.</summary>
    internal static IEnumerable<Finding> CheckTemplates(
        Resource resource,
        Func<FieldPath, PodTemplate, IEnumerable<Finding>> check
    ) =>
        Array
            .FindAll(Of(resource), pods => pods.Template is not null)
            .SelectMany(pods => check(pods.Path.Field("template"), pods.Template!));
}
