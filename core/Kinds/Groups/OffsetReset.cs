using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>A one-time change of the offsets of a group. Immutable.</summary>
public sealed record OffsetReset
{
    [Required, MinLength(1), MaxLength(63)]
    [Description("Any text that identifies the reset, such as a ticket number. Each ID is applied once to a group.")]
    public string Id { get; init; } = "";

    [
        Required,
        MaxLength(10),
        RegularExpression("^[0-9]{4}-[0-9]{2}-[0-9]{2}$", ErrorMessage = "must be a date such as 2027-03-31")
    ]
    [Description("Last day (UTC) on which the reset can start, so that it cannot surprise you at a later restart.")]
    public string Until { get; init; } = "";

    [DefaultValue(false), Description("Set this to true if the group is a share group.")]
    public bool ShareGroup { get; init; }

    [Required, MinLength(1), MaxLength(100), Description("The topics to reset. Other offsets stay unchanged.")]
    public IReadOnlyList<TopicReset> Topics { get; init; } = [];

    /// <summary>The last day of the reset, or null if <see cref="Until"/> is not a valid date.</summary>
    internal DateOnly? LastDay => new RuleException { Until = Until }.LastDay;

    public bool HasExpired(DateTimeOffset now) => DateOnly.FromDateTime(now.UtcDateTime) > LastDay;
}

/// <summary>The new position of a group in one topic. Immutable.</summary>
public sealed record TopicReset
{
    public const string Earliest = "earliest";
    public const string Latest = "latest";

    private static readonly string[] TimeFormats =
    [
        "yyyy-MM-dd'T'HH:mm:ss.FFFFFFF'Z'",
        "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFzzz",
    ];

    [Required, MinLength(1), MaxLength(249), Description("Name of the topic in Kafka.")]
    public string Name { get; init; } = "";

    [MaxLength(40)]
    [Description("The position in every partition: earliest, latest, or a time such as 2027-03-01T08:00:00Z.")]
    public string? To { get; init; }

    [MaxLength(100_000), Description("Instead of to, the offset of the next record to read, by partition number.")]
    public IReadOnlyDictionary<string, long>? Offsets { get; init; }

    /// <summary>Returns the time in <see cref="To"/>, or null if it is none. A time needs a zone.</summary>
    public DateTimeOffset? ParseTime() => TimeText.TryParseExact(To, TimeFormats);

    /// <summary>Returns the number that a key of <see cref="Offsets"/> stands for, or null if it is none.</summary>
    public static int? ParsePartition(string key) =>
        int.TryParse(key, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && Print.Value(number) == key
            ? number
            : null;
}

public sealed record OffsetResetStatus
{
    [Description("The value of spec.offsetReset.id.")]
    public string Id { get; init; } = "";

    [Description("Applied, Expired, Canceled, or Unconfirmed if it is unknown whether Kafka stored the offsets.")]
    public ResetState State { get; init; }

    [Description("Time at which the reset got this state.")]
    public DateTimeOffset Time { get; init; }

    [Description("The offsets before the reset. To undo it, copy this list to the topics of a reset with a new ID.")]
    public IReadOnlyList<TopicReset>? Previous { get; init; }
}

public enum ResetState
{
    /// <summary>The targets are chosen, and Kafka may or may not have them. A status never has this state.</summary>
    Started,
    Applied,
    Expired,
    Unconfirmed,
    Canceled,
}
