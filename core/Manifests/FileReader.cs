using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Classifies the documents of one file as resources, errors or skipped documents. Each instance reads one file.
/// </summary>
internal sealed class FileReader
{
    private const string NotAnObject = "not a Kubernetes object";

    /// <summary>The maximum length of a type or name in the description of a skipped document.</summary>
    private const int MaxNameLength = 253;

    private readonly string _file;
    private readonly bool _isJsonFile;
    private readonly ManifestLimits _limits;
    private readonly ManifestErrorList _errors;
    private readonly ManifestErrorList _warnings;
    private readonly AliasBudget _aliases;
    private readonly DocumentReader _reader;
    private readonly List<ManifestDocument> _documents = [];
    private readonly List<SkippedDocument> _skipped = [];
    private readonly List<IgnoredManifest> _hidden = [];

    public FileReader(string file, ManifestLimits limits)
    {
        _file = file;
        _isJsonFile = file.EndsWith(".json", StringComparison.OrdinalIgnoreCase);
        _limits = limits;
        _errors = new ManifestErrorList(file, limits.MaxErrors);
        _warnings = new ManifestErrorList(file, limits.MaxErrors);
        _aliases = new AliasBudget(limits.MaxAliasNodes);
        _reader = new DocumentReader(file, limits, _errors, _warnings);
    }

    public ManifestFile Read(ReadOnlySpan<byte> content)
    {
        var encodingErrors = new ManifestErrorList(_file, 1);
        var text = ManifestText.Decode(content, encodingErrors);
        if (JsonComposer.TryCompose(text, _limits) is { } values)
            values.ForEach(Classify);
        else if (_isJsonFile && Ownership.OwnerOf(text) != TextOwner.Ours)
            Skip(1, NotAnObject);
        else if (text.StartsWith("version https://git-lfs.", StringComparison.Ordinal))
            _errors.Add(default, YamlRules.Syntax, "the file is a Git LFS pointer; commit the file itself");
        else
            ReadYaml(text);

        // A wrong encoding is harmless only in a file that is known to belong to another tool.
        var isForeign = _skipped.Count > 0 && _documents.Count == 0 && _errors.Count == 0;
        if (encodingErrors.Count > 0 && !(isForeign && (_isJsonFile || !ManifestText.IsBinary(text))))
            return new ManifestFile(_file, [], encodingErrors);
        return new ManifestFile(_file, [.. _documents], _errors)
        {
            Skipped = [.. _skipped],
            Hidden = [.. _hidden],
            Warnings = _warnings.ToSorted(),
            OmittedWarnings = _warnings.OmittedCount,
            AliasNodes = _aliases.Used,
        };
    }

    private void ReadYaml(string text)
    {
        if (YamlDocuments.Split(text).Skip(_limits.MaxDocuments).FirstOrDefault() is { Line: > 0 } firstExcess)
        {
            var message = $"the file has more than {_limits.MaxDocuments} documents; split it";
            _errors.Add(new TextPosition(firstExcess.Line, 1), YamlRules.TooManyDocuments, message);
            return;
        }

        TextOwner? owner = null;
        foreach (var (document, line) in YamlDocuments.Split(text))
        {
            if (YamlDocuments.FindDirectiveLine(document) is not { } directive)
            {
                ReadDocument(document, line);
            }
            else if ((owner ??= Ownership.OwnerOf(text)) == TextOwner.Ours)
            {
                const string Message = "YAML directives (lines with %) are not supported; remove this line";
                _errors.Add(new TextPosition(line + directive - 1, 1), YamlRules.Directive, Message);
                _documents.Add(new ManifestDocument(line, ""));
            }

            if (_aliases.IsExceeded)
                return;
        }
    }

    private void ReadDocument(string text, int line)
    {
        var (roots, errors, warnings) = ComposedYaml.Parse(text, line, _limits, _aliases);
        var textErrors = new ManifestErrorList(_file, 1);
        ManifestText.Check(text, line, hasParseErrors: errors.Count > 0, textErrors);
        if (errors.Count == 0 && textErrors.Count == 0)
        {
            var documentCount = _documents.Count;
            foreach (var root in roots)
                Classify(root);
            foreach (var (position, message) in _documents.Count > documentCount ? warnings : [])
                _warnings.Add(position, YamlRules.Ambiguous, message);
        }
        else if (!_aliases.IsExceeded && IsForeignDespiteErrors(text, roots))
        {
            if (roots.IsEmpty)
                SkipUnparsed(text, line);
            else
                Skip(roots[0]);
        }
        else
        {
            // An error in the text causes the parser's errors, so report only the cause.
            _errors.AddAll(textErrors.Count > 0 ? textErrors : errors);
            _documents.Add(new ManifestDocument(line, ""));
        }
    }

    /// <param name="roots">Empty if the syntax is broken. Duplicate keys and custom tags still leave a tree.</param>
    private bool IsForeignDespiteErrors(string text, ImmutableArray<ManifestNode> roots) =>
        Ownership.OwnerOf(text) switch
        {
            TextOwner.Ours => false,
            TextOwner.Unknown when roots.IsEmpty || roots.Any(root => root is ManifestNode.Scalar) => false,
            _ => !roots.SelectMany(ManifestLists.Flatten).Any(IsOurs),
        };

    private void Classify(ManifestNode root)
    {
        if (root is ManifestNode.Scalar { Kind: ScalarKind.Null })
            return;
        foreach (var node in ManifestLists.Flatten(root))
        {
            if (node is ManifestNode.Map list && ManifestLists.IsList(list) && (IsOurs(list) || ContainsOurs(list)))
                Reject(node, "a list must have its objects in a list field named items", FieldPath.Root.Field("items"));
            else if (node is ManifestNode.Map map && IsOurs(map))
                _documents.Add(_reader.Read(map));
            else if (IsMalformedManifest(node))
                Reject(node, "a manifest must be an object with apiVersion, kind, metadata and spec", null);
            else
                Skip(node);
        }
    }

    /// <summary>Detects our resources in a bare list, or in text that a missing space turned into one string.</summary>
    private bool IsMalformedManifest(ManifestNode node) =>
        node switch
        {
            ManifestNode.Sequence list => list.Items.Any(IsOurs),
            ManifestNode.Scalar scalar => !_isJsonFile && Ownership.OwnerOf(scalar.Text) == TextOwner.Ours,
            _ => false,
        };

    private bool ContainsOurs(ManifestNode.Map list) =>
        list.Entries.Any(entry => IsOurs(entry.Value) || IsMalformedManifest(entry.Value));

    private bool IsOurs(ManifestNode node) => node is ManifestNode.Map map && Ownership.IsOurs(map, _isJsonFile);

    private void Reject(ManifestNode node, string message, FieldPath? path)
    {
        _errors.Add(node.Position, SchemaRules.WrongType, message, path);
        _documents.Add(new ManifestDocument(node.Position.Line, ""));
    }

    private void Skip(ManifestNode node)
    {
        Skip(node.Position.Line, Describe(node));
        var hidden = HiddenResources.Find(_file, node);
        _hidden.AddRange(hidden);
        if (hidden.Exists(manifest => manifest is { Cause: SkipCause.Encrypted, Kind: not null }))
        {
            const string Message =
                "the document is encrypted with SOPS and was skipped, but it has the fields of a GitOpsKafka "
                + "resource; move it to an unencrypted file";
            _warnings.Add(node.Position, YamlRules.Encrypted, Message);
        }
    }

    private void SkipUnparsed(string text, int line)
    {
        Skip(line, "another API group");
        foreach (var kind in Ownership.KindsIn(text))
            _hidden.Add(new IgnoredManifest(_file, kind, null, null) { Cause = SkipCause.Unreadable });
    }

    private void Skip(int line, string description) => _skipped.Add(new SkippedDocument(_file, line, description));

    private static string Describe(ManifestNode node)
    {
        if (node is not ManifestNode.Map map || map.TextOf("apiVersion") is null || map.TextOf("kind") is null)
            return NotAnObject;
        if (HiddenResources.IsEncrypted(map.TextOf("kind")))
            return "encrypted with SOPS";
        var name = (map.Find("metadata")?.Value as ManifestNode.Map)?.TextOf("name");
        string?[] parts = [map.TextOf("apiVersion"), map.TextOf("kind"), name];
        return string.Join(' ', parts.Where(part => part is { Length: > 0 and <= MaxNameLength }));
    }
}
