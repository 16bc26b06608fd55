using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Selects topics or consumer groups by name. See <see cref="NamePattern"/>. Immutable.</summary>
public sealed record NameSelection
{
    [MaxLength(256)]
    [Description("Names to include. An asterisk (*) matches any text. If omitted, all names are included.")]
    public IReadOnlyList<string> Include { get; init; } = [];

    [MaxLength(256), Description("Names to exclude, even if they are included. An asterisk (*) matches any text.")]
    public IReadOnlyList<string> Exclude { get; init; } = [];

    public bool Matches(string name) =>
        (Include.Count == 0 || Include.Any(pattern => NamePattern.Matches(pattern, name)))
        && !Exclude.Any(pattern => NamePattern.Matches(pattern, name));
}
