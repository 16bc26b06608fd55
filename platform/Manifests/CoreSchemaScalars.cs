using System.Text.RegularExpressions;

namespace GitOpsKafka.Platform.Manifests;

/// <summary>
/// Reads scalars by the YAML 1.2 core schema, as earlier releases did. Where that result works, it is kept, because
/// another value would change the manifest hash and could restart pods.
/// Source: https://yaml.org/spec/1.2.2/#103-core-schema.
/// </summary>
internal static partial class CoreSchemaScalars
{
    /// <summary>Earlier releases rejected longer numbers.</summary>
    private const int MaxNumberLength = 64;

    /// <summary>Returns the core schema's value if it differs from kubectl's, and otherwise null.</summary>
    public static ManifestNode.Scalar? ReadIfDifferent(ManifestNode.Scalar scalar)
    {
        if (scalar.RawText is not { } written || RejectedNumber().IsMatch(written))
            return null;
        if (!Decimal().IsMatch(written))
            return UnambiguousValue().IsMatch(written)
                ? null
                : new ManifestNode.Scalar(scalar.Position, ScalarKind.Text, written);
        var json = ToJsonNumber(written);
        if (json == scalar.Text || written.Length > MaxNumberLength)
            return null;
        return new ManifestNode.Scalar(scalar.Position, ScalarKind.Float, json);
    }

    /// <summary>
    /// Converts a YAML number to JSON syntax: <c>.5</c> to <c>0.5</c>, <c>5.</c> to <c>5.0</c> and <c>+1e3</c> to
    /// <c>1e3</c>.
    /// </summary>
    private static string ToJsonNumber(string plain)
    {
        var number = plain.TrimStart('+', '-');
        if (number[0] == '.')
            number = "0" + number;
        var point = number.IndexOf('.');
        if (point >= 0 && (point + 1 == number.Length || !char.IsAsciiDigit(number[point + 1])))
            number = number.Insert(point + 1, "0");
        return plain[0] == '-' ? "-" + number : number;
    }

    /// <summary>
    /// Matches the numbers that earlier releases rejected, for which there is no earlier result to keep.
    /// </summary>
    [GeneratedRegex(
        @"^[-+]?(0[0-9]+(\.[0-9]*)?([eE][-+]?[0-9]+)?|[0-9]+_[0-9_]*(\.[0-9_]*)?|0b[01_]+"
            + @"|0x[0-9a-fA-F]*_[0-9a-fA-F_]*)\z|^[-+]0[xo][0-9a-fA-F]+\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex RejectedNumber();

    [GeneratedRegex(@"^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Decimal();

    /// <summary>Matches the values that have the same meaning in both YAML versions.</summary>
    [GeneratedRegex(@"^(0x[0-9a-fA-F]+|0o[0-7]+|True|TRUE|False|FALSE)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex UnambiguousValue();
}
