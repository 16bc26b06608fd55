using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>A one-time change of the offsets of a connector (KIP-875). Immutable.</summary>
public sealed record OffsetRequest
{
    [Required, MinLength(1), MaxLength(63)]
    [Description("Any text that identifies the request, such as a ticket number. Each ID is applied once.")]
    public string Id { get; init; } = "";

    [Required, Description("Either reset, which deletes all offsets, or alter, which writes those in offsets.")]
    public OffsetAction Action { get; init; }

    [MaxLength(1000), Description("The offsets to alter, as gitopskafka offsets prints them. Others stay unchanged.")]
    public IReadOnlyList<RequestedOffset>? Offsets { get; init; }
}

public enum OffsetAction
{
    [JsonStringEnumMemberName("reset")]
    Reset,

    [JsonStringEnumMemberName("alter")]
    Alter,
}

public sealed record RequestedOffset
{
    [Required, Description("The source partition, or kafka_topic and kafka_partition for a sink connector.")]
    public FreeFormObject Partition { get; init; } = FreeFormObject.Parse("{}");

    [Description(
        "The new offset, such as kafka_offset for a sink connector. If omitted, the offset is deleted. The live "
            + "resource shows a number that JSON tools would round as an object with the key $number."
    )]
    public FreeFormObject? Offset { get; init; }
}

/// <summary>A request that a status lists until its migration. The CRD must keep it that long. Immutable.</summary>
public sealed record HandledOffsetRequest
{
    [Description("The value of spec.offsets.id.")]
    public string Id { get; init; } = "";

    [Description("False if the request was canceled or is unconfirmed, or if the resource was created with it.")]
    public bool Applied { get; init; }

    [Description("Why the request failed. Absent if it was applied, or if the resource was created with it.")]
    public string? Failure { get; init; }
}
