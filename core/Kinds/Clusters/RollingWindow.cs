using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>A weekly maintenance window in which nodes may restart. Immutable.</summary>
public sealed record RollingWindow
{
    private const string TimePattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$";
    private const string TimeHint = "must be a time such as 22:00";

    [MaxLength(7)]
    [Description("Days on which the window starts: Mon, Tue, Wed, Thu, Fri, Sat or Sun. Defaults to every day.")]
    public IReadOnlyList<Weekday> Days { get; init; } = [];

    [Required, MaxLength(5), RegularExpression(TimePattern, ErrorMessage = TimeHint)]
    [Description("Start time of the window, such as 22:00.")]
    public string From { get; init; } = "";

    [Required, MaxLength(5), RegularExpression(TimePattern, ErrorMessage = TimeHint)]
    [Description(
        "End time of the window, such as 04:00. "
            + "If it is not later than the start time, the window ends on the next day."
    )]
    public string To { get; init; } = "";

    [MinLength(1), MaxLength(64)]
    [Description("Time zone of the start and end times, such as Europe/Berlin. Defaults to UTC.")]
    public string? TimeZone { get; init; }
}

/// <summary>A day of the week. The members have the same order as those of <see cref="DayOfWeek"/>.</summary>
public enum Weekday
{
    Sun,
    Mon,
    Tue,
    Wed,
    Thu,
    Fri,
    Sat,
}
