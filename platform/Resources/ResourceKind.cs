using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Resources;

/// <summary>Describes a kind: its API resource type, its C# type and how kubectl displays it. Immutable.</summary>
public sealed record ResourceKind(ResourceType Type, Type ClrType, string Singular, ImmutableArray<string> ShortNames)
{
    public ImmutableArray<PrinterColumn> Columns { get; init; } = [];

    /// <summary>The paths of the scale subresource, or null if the kind has no scale subresource.</summary>
    public ScalePaths? Scale { get; init; }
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
