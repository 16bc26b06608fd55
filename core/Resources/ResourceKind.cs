using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Resources;

/// <summary>
/// The API of a kind: its resource type, its C# type and how kubectl displays it. <see cref="KindDefinition"/> adds the
/// behavior. Immutable.
/// </summary>
public abstract class ResourceKind(ResourceType type, Type clrType)
{
    public ResourceType Type { get; } = type;

    public Type ClrType { get; } = clrType;

    /// <summary>The value of <c>kind</c> in a manifest.</summary>
    public string Name => Type.Kind;

    /// <summary>The lowercase singular name in the Kubernetes API.</summary>
    public string Singular { get; } = type.Kind.ToLowerInvariant();

    /// <summary>The abbreviations that kubectl accepts. There is at least one.</summary>
    public abstract ImmutableArray<string> ShortNames { get; }

    /// <summary>The columns of <c>kubectl get</c>. They end with <see cref="PrinterColumn.Common"/>.</summary>
    public abstract ImmutableArray<PrinterColumn> Columns { get; }

    /// <summary>The paths of the scale subresource. Default null, for a kind without one.</summary>
    public virtual ScalePaths? Scale => null;

    public override string ToString() => Name;
}

/// <summary>A column in the output of <c>kubectl get</c>.</summary>
/// <param name="Type">The OpenAPI type, such as string, integer or date.</param>
public sealed record PrinterColumn(string Name, string Type, string JsonPath)
{
    /// <summary>The last columns of every kind, which show its conditions and its age.</summary>
    public static ImmutableArray<PrinterColumn> Common { get; } =
    [
        new("Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status"),
        new("Reason", "string", ".status.conditions[?(@.type==\"Ready\")].reason"),
        new("Blocked", "string", ".status.conditions[?(@.type==\"Blocked\")].reason"),
        new("Age", "date", ".metadata.creationTimestamp"),
    ];

    /// <summary>The replica counts of the kinds that run <see cref="StatelessPods"/>.</summary>
    public static ImmutableArray<PrinterColumn> ForStatelessPods { get; } =
    [new("Pods", "integer", ".spec.replicas"), new("Ready pods", "integer", ".status.readyReplicas")];
}

public sealed record ScalePaths(string SpecReplicas, string StatusReplicas, string LabelSelector)
{
    /// <summary>The scale paths of the kinds that run <see cref="StatelessPods"/>.</summary>
    public static ScalePaths ForStatelessPods { get; } = new(".spec.replicas", ".status.replicas", ".status.selector");
}
