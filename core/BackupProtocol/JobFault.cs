using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>A failure of a backup, a restore or a drill. Immutable.</summary>
/// <param name="Reason">One of <see cref="BackupReasons"/>.</param>
/// <param name="Message">The object, what is wrong with it, and the remedy.</param>
public sealed record JobFault(
    [property: Required, Description("Machine-readable reason, in CamelCase.")] string Reason,
    [property: Required, Description("What is wrong, and the remedy.")] string Message
);
