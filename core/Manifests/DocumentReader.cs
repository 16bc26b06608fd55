using System.Buffers;
using System.Text.Encodings.Web;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Checks a tree against the schema of its kind and reads the resource. Not thread-safe; one per file.
/// </summary>
internal sealed class DocumentReader(
    string file,
    ManifestLimits limits,
    ManifestErrorList errors,
    ManifestErrorList warnings
)
{
    /// <summary>
    /// Relaxed escaping keeps strings readable in plans and events. It is safe because the output is never embedded in
    /// HTML.
    /// </summary>
    private static readonly JsonWriterOptions WriterOptions = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = int.MaxValue,
        SkipValidation = true,
    };

    private readonly ArrayBufferWriter<byte> _buffer = new(4096);
    private readonly ManifestNormalizer _normalizer = new(errors, warnings);

    public ManifestDocument Read(ManifestNode.Map source)
    {
        var line = source.Position.Line;
        if (source.NodeCount > limits.MaxNodes || source.CharacterCount > limits.MaxResourceCharacters)
        {
            var limit =
                source.NodeCount > limits.MaxNodes
                    ? $"{limits.MaxNodes} values"
                    : $"{limits.MaxResourceCharacters} characters";
            errors.Add(
                source.Position,
                YamlRules.TooManyNodes,
                $"the resource has more than {limit} after its aliases are expanded"
            );
            return new ManifestDocument(line, NameOf(source));
        }

        var kind = ResourceKinds.Find(source.TextOf("kind") ?? "");
        var inlined =
            kind is not null && limits.SchemaFiles is { } resolve ? kind.InlineFiles(source, resolve, errors) : source;
        if (inlined is null)
            return new ManifestDocument(line, NameOf(source));
        var schema = kind is not null ? KindSchema.Of(kind).Manifest : KindSchema.UnknownKind;
        var root = WithDefaultNamespace(_normalizer.Normalize(schema, ServerFields.Remove(inlined)));
        var json = ToJson(root);
        var problems = NameHint.AddTo(
            ScalarSettings.ReplaceSchemaViolations(SchemaCheck.Check(schema, json), json),
            kind
        );
        var document = new ManifestDocument(line, NameOf(root))
        {
            Problems = problems,
            Positions = new FieldPositions(root),
        };
        foreach (var problem in problems)
            errors.Add(document.PositionOf(problem.Path), problem.RuleId, problem.Body, problem.Path);
        // Some rules compare every pair of items in a list, so they run only on lists within the schema's size limit.
        if (
            kind is null
            || problems.Any(problem =>
                problem.Type == FieldErrorType.TooMany || problem.Path.IsWithin(FieldPath.Metadata)
            )
        )
            return document;
        if (!problems.IsEmpty)
            return document with { Value = ResourceJson.TryRead(kind, json, out _) };
        var desired = DesiredResource.FromManifest(KubeObject.Of(kind.Type, json), $"{file}:{line}");
        return document with { Value = desired.Value, Desired = desired };
    }

    private static string NameOf(ManifestNode.Map root)
    {
        var metadata = root.Find("metadata")?.Value as ManifestNode.Map;
        string?[] parts = [root.TextOf("kind"), metadata?.TextOf("namespace"), metadata?.TextOf("name")];
        return string.Join('/', parts.OfType<string>());
    }

    /// <summary>
    /// Sets the default namespace if the manifest has none. As in kubectl, an empty namespace is the same as none.
    /// </summary>
    private ManifestNode.Map WithDefaultNamespace(ManifestNode.Map root)
    {
        if (limits.DefaultNamespace is not { } name || root.Find("metadata")?.Value is not ManifestNode.Map metadata)
            return root;
        if (metadata.Find("namespace") is not null && metadata.TextOf("namespace") != "")
            return root;
        var defaultNamespace = new ManifestNode.Scalar(metadata.Position, ScalarKind.Text, name);
        return root.With("metadata", metadata.With("namespace", defaultNamespace));
    }

    private JsonElement ToJson(ManifestNode root)
    {
        _buffer.ResetWrittenCount();
        using (var writer = new Utf8JsonWriter(_buffer, WriterOptions))
            root.WriteTo(writer);
        return JsonElement.Parse(_buffer.WrittenSpan, new JsonDocumentOptions { MaxDepth = limits.MaxDepth + 1 });
    }
}
