using System.Diagnostics;

namespace GitOpsKafka.Core.Rules;

/// <summary>
/// The field error types of the API server, plus two of our own for warnings that are plain sentences. Source:
/// https://pkg.go.dev/k8s.io/apimachinery/pkg/util/validation/field#ErrorType.
/// </summary>
public enum FieldErrorType
{
    Invalid,
    Required,
    Duplicate,
    NotSupported,
    Forbidden,
    NotFound,
    TooLong,
    TooMany,

    /// <summary>A warning whose text names its own subject. It is printed without the path.</summary>
    Remark,

    /// <summary>A warning that is printed as the path followed by a sentence.</summary>
    FieldRemark,
}

public static class FieldErrorTypes
{
    /// <summary>
    /// Returns the text of the type in a message, such as <c>Invalid value</c>. It is empty for remarks.
    /// </summary>
    public static string Text(this FieldErrorType type) =>
        type switch
        {
            FieldErrorType.Invalid => "Invalid value",
            FieldErrorType.Required => "Required value",
            FieldErrorType.Duplicate => "Duplicate value",
            FieldErrorType.NotSupported => "Unsupported value",
            FieldErrorType.Forbidden => "Forbidden",
            FieldErrorType.NotFound => "Not found",
            FieldErrorType.TooLong => "Too long",
            FieldErrorType.TooMany => "Too many",
            FieldErrorType.Remark or FieldErrorType.FieldRemark => "",
            _ => throw new UnreachableException(),
        };

    /// <summary>
    /// Returns the machine-readable reason for <c>status.details.causes</c>, such as <c>FieldValueInvalid</c>.
    /// </summary>
    public static string Reason(this FieldErrorType type) =>
        type switch
        {
            FieldErrorType.Remark or FieldErrorType.FieldRemark => "FieldValueInvalid",
            _ => $"FieldValue{type}",
        };
}
