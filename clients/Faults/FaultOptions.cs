using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Clients.Faults;

/// <summary>
/// Configures fault injection for tests. In production these options are not set, and none of the code in this folder
/// runs.
/// </summary>
public sealed class FaultOptions
{
    public const string Section = "Faults";

    /// <summary>
    /// The write at which the process kills itself, such as <c>apply 3 after</c>: the kind of write or <c>any</c>, its
    /// number counted from 1, and <c>before</c> or <c>after</c>.
    /// </summary>
    /// <value>Default: none.</value>
    [RegularExpression(
        "^(any|apply|status|delete|delete-alone|release|event|publish|create-topic|alter-topic|add-partitions|delete-topic|alter-settings|reload|reassign|cancel-reassignments|elect-leaders|add-voter|remove-voter|unregister-broker|raise-features|set-quota"
            + "|alter-group-config|set-group-offsets) [1-9][0-9]{0,5} (before|after)$",
        ErrorMessage = "Faults:{0} must have the form \"KIND NUMBER before|after\", such as \"apply 3 after\"."
    )]
    public string? KillAt { get; set; }
}

[OptionsValidator]
internal sealed partial class FaultOptionsValidator : IValidateOptions<FaultOptions>;
