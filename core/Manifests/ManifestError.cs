namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// One error in a manifest, with its position. Lines and columns start at 1, and 0 refers to the whole file. Immutable.
/// </summary>
/// <param name="Path">The affected field, or null if the error does not concern a field.</param>
/// <param name="RuleId">
/// The violated rule. Errors in the text and the structure have <c>YAML-…</c> and <c>SCHEMA-…</c> ids.
/// </param>
/// <param name="Message">What was found, what is allowed and what to do, without the position and the rule id.</param>
public sealed record ManifestError(string File, int Line, int Column, FieldPath? Path, string RuleId, string Message)
{
    /// <summary>
    /// Formats the error as <c>topics/orders.yaml:12:5: spec.partitions: Invalid value: 0: must be at least 1
    /// [KT-07]</c>.
    /// </summary>
    public override string ToString() =>
        $"{File}{(Line > 0 ? $":{Line}:{Column}" : "")}: {(Path is null ? "" : Path + ": ")}{Message} [{RuleId}]";
}
