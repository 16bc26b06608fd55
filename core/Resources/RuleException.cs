using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>Temporarily exempts a resource from one validation rule. Immutable.</summary>
public sealed record RuleException
{
    [ListKey, Required, MinLength(1), MaxLength(16)]
    [Description("ID of the rule, such as KC-016. Must be unique in the list.")]
    public string Rule { get; init; } = "";

    [Required, MinLength(1), MaxLength(128), Description("Person or team that is responsible for the exception.")]
    public string Owner { get; init; } = "";

    [Required, MinLength(1), MaxLength(1024), Description("Why the exception is needed.")]
    public string Reason { get; init; } = "";

    [
        Required,
        MaxLength(10),
        RegularExpression("^[0-9]{4}-[0-9]{2}-[0-9]{2}$", ErrorMessage = "must be a date such as 2027-03-31")
    ]
    [Description("Last day (UTC) on which the exception applies, such as 2027-03-31.")]
    public string Until { get; init; } = "";

    /// <summary>The last day of the exception, or null if <see cref="Until"/> is not a valid date.</summary>
    internal DateOnly? LastDay =>
        DateOnly.TryParseExact(Until, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : null;
}
