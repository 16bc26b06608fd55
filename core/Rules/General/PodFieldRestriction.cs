using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>Restricts a field of a Kubernetes container or volume to a few values, or forbids it. Immutable.</summary>
/// <param name="fieldPath">
/// The path within the container or volume, such as <c>ports.hostPort</c>. Each item of a list is checked.
/// </param>
/// <param name="detail">What is wrong with any other value, and what to do.</param>
/// <param name="allowed">The allowed values.</param>
internal sealed class PodFieldRestriction(string fieldPath, string detail, params string[] allowed)
{
    private readonly string[] _steps = fieldPath.Split('.');

    /// <summary>
    /// Null, an empty string, false and port 0 are always allowed, because they are equivalent to an absent field.
    /// </summary>
    private readonly string[] _allowed = ["", "False", "0", .. allowed];

    /// <param name="path">The path of the container or volume.</param>
    public IEnumerable<Finding> Check(FieldPath path, JsonElement json) =>
        Find(path, json, 0)
            .Where(found => !_allowed.Contains(found.Value.ToString()))
            .Select(found => Finding.Forbidden(found.Path, $"{SchemaMessages.Found(found.Value)} {detail}"));

    private IEnumerable<(FieldPath Path, JsonElement Value)> Find(FieldPath path, JsonElement json, int depth) =>
        json.ValueKind switch
        {
            JsonValueKind.Array => json.EnumerateArray()
                .Index()
                .SelectMany(entry => Find(path.Index(entry.Index), entry.Item, depth)),
            _ when depth == _steps.Length => [(path, json)],
            JsonValueKind.Object when json.TryGetProperty(_steps[depth], out var value) => Find(
                path.Field(_steps[depth]),
                value,
                depth + 1
            ),
            _ => [],
        };
}
