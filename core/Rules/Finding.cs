namespace GitOpsKafka.Core.Rules;

/// <summary>A problem that a check found, before the rule adds its id and severity. Immutable.</summary>
/// <param name="Severity">Overrides the severity of the rule, if set.</param>
internal sealed record Finding(
    FieldPath Path,
    FieldErrorType Type,
    string? Found,
    string Detail,
    Severity? Severity = null
)
{
    /// <inheritdoc cref="Violation.HiddenValueHash"/>
    public int HiddenValueHash { get; private init; }

    public static Finding Invalid(FieldPath path, string found, string detail) =>
        new(path, FieldErrorType.Invalid, found, detail);

    public static Finding Invalid(FieldPath path, int found, string detail) =>
        Invalid(path, Print.Value(found), detail);

    /// <summary>Creates a finding for an invalid value that must not be printed.</summary>
    public static Finding InvalidWithoutValue(FieldPath path, string detail) =>
        new(path, FieldErrorType.Invalid, null, detail);

    public static Finding Required(FieldPath path, string detail = "") =>
        new(path, FieldErrorType.Required, null, detail);

    public static Finding Forbidden(FieldPath path, string detail) => new(path, FieldErrorType.Forbidden, null, detail);

    public static Finding Duplicate(FieldPath path, string found, string detail = "") =>
        new(path, FieldErrorType.Duplicate, found, detail);

    public static Finding NotFound(FieldPath path, string found, string detail) =>
        new(path, FieldErrorType.NotFound, found, detail);

    public static Finding Unsupported(FieldPath path, string found, IEnumerable<string> supported) =>
        new(path, FieldErrorType.NotSupported, found, Print.Supported(supported));

    /// <summary>Creates a warning about the field at the path. Its sentence is printed without the path.</summary>
    public static Finding Remark(FieldPath path, string sentence) => new(path, FieldErrorType.Remark, null, sentence);

    /// <summary>Creates a warning that is printed after its path.</summary>
    public static Finding FieldRemark(FieldPath path, string sentence) =>
        new(path, FieldErrorType.FieldRemark, null, sentence);

    /// <summary>Checks each item of a list at its index. An unvalidated list or item may be null.</summary>
    public static IEnumerable<Finding> InEach<T>(
        FieldPath path,
        IReadOnlyList<T>? items,
        Func<FieldPath, T, IEnumerable<Finding>> check
    ) => path.Items(items).SelectMany(entry => check(entry.Path, entry.Item));

    /// <summary>
    /// Records a value that the message must not print, so that a change of the value counts as a new violation.
    /// </summary>
    public Finding WithHiddenValue(string value) =>
        this with
        {
            HiddenValueHash = value.GetHashCode(StringComparison.Ordinal),
        };

    public Finding AsWarning() => this with { Severity = Rules.Severity.Warn };

    /// <param name="severity">The severity of the rule, which applies unless the finding has its own.</param>
    public Violation ToViolation(string ruleId, Severity severity) =>
        new(ruleId, Severity ?? severity, Path, Type, Found, Detail) { HiddenValueHash = HiddenValueHash };
}
