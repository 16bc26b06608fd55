namespace GitOpsKafka.Core.Operations;

/// <summary>The API of <see cref="KafkaOperation"/>. No manifest declares this kind, so it has no module.</summary>
public sealed class OperationKind : ResourceKind
{
    /// <summary>The message with which the API server rejects a change of the spec.</summary>
    public const string ImmutableSpec = "is immutable; approve or cancel the operation, or make a new request";

    private OperationKind()
        : base(ResourceType.KafkaOperations, typeof(KafkaOperation)) { }

    public static OperationKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkop"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Target", "string", ".spec.target"),
        new("Request", "string", ".spec.request"),
        new("Phase", "string", ".status.phase"),
        new("Reason", "string", ".status.reason"),
        new("Age", "date", ".metadata.creationTimestamp"),
    ];
}
