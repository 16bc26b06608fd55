using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Builds one tree for each document in a piece of YAML. It reports each error and continues where it can, but stops at
/// broken syntax or an exceeded limit. Messages never quote a value, which could be a secret. Not thread-safe.
/// </summary>
internal sealed class YamlComposer(YamlEventReader events, ManifestLimits limits, AliasBudget aliases)
{
    private readonly Dictionary<string, ManifestNode> _anchors = new(StringComparer.Ordinal);
    private int _nodes;

    /// <summary>The warnings about merge keys whose meaning depends on the YAML parser.</summary>
    public List<(TextPosition Position, string Message)> Warnings { get; } = [];

    /// <summary>
    /// Returns the trees, which are incomplete if errors were reported. Returns no trees if the composer had to stop.
    /// </summary>
    public ImmutableArray<ManifestNode> Compose()
    {
        var documents = ImmutableArray.CreateBuilder<ManifestNode>();
        while (events.Next() is { } parsed)
        {
            if (parsed is not DocumentStart)
                continue;
            _anchors.Clear();
            if (ReadNode(0) is { } root)
                documents.Add(root);
        }

        return events.IsStopped ? [] : documents.ToImmutable();
    }

    private ManifestNode? ReadNode(int depth) => events.Next() is { } parsed ? ReadNode(parsed, depth) : null;

    /// <summary>Returns null when the composer has stopped.</summary>
    private ManifestNode? ReadNode(ParsingEvent parsed, int depth)
    {
        if (++_nodes > limits.MaxDocumentNodes)
        {
            var message = $"the document has more than {limits.MaxDocumentNodes} values; split it";
            events.Stop(parsed, YamlRules.TooManyNodes, message);
            return null;
        }

        if (parsed is MappingStart or SequenceStart)
        {
            if (!YamlTags.IsSupported((NodeEvent)parsed))
                events.Report(parsed, YamlRules.Tag, YamlTags.UnsupportedMessage);
            if (!CheckDepth(parsed, depth + 1))
                return null;
        }

        return parsed switch
        {
            AnchorAlias alias => ResolveAlias(alias, depth),
            MappingStart => RegisterAnchor(parsed, ReadMap(parsed, depth + 1)),
            SequenceStart => RegisterAnchor(parsed, ReadSequence(parsed, depth + 1)),
            Scalar scalar => RegisterAnchor(parsed, ReadScalar(scalar)),
            _ => null,
        };
    }

    private ManifestNode.Map? ReadMap(ParsingEvent start, int depth)
    {
        var map = new YamlMapBuilder();
        while (events.Next() is { } parsed)
        {
            if (parsed is MappingEnd)
                return map.Build(events.Position(start.Start));
            var key = ReadKey(parsed, depth);
            if (ReadNode(depth) is not { } value)
                return null;
            if (key is null)
                continue;
            var entry = new ManifestEntry(key.Text, events.Position(parsed.Start), value)
            {
                IsKeyRewritten = key.RawText is not null,
            };
            if (parsed is Scalar { Value: "<<", Style: ScalarStyle.Plain, Tag.IsEmpty: true })
                Merge(map, parsed, value);
            else if (map.LineOf(key.Text) is { } line)
                events.Report(
                    parsed,
                    YamlRules.DuplicateKey,
                    $"the key \"{key.RawText ?? key.Text}\" is already defined on line {line}"
                );
            else
                map.Add(entry);
        }

        return null;
    }

    /// <summary>Returns the key, or null after an error.</summary>
    private ManifestNode.Scalar? ReadKey(ParsingEvent parsed, int depth)
    {
        // Only values count toward the limit of a document.
        _nodes--;
        if (ReadNode(parsed, depth) is not { } node)
            return null;
        if (node is not ManifestNode.Scalar { Kind: not (ScalarKind.Null or ScalarKind.Float) } key)
        {
            events.Report(parsed, YamlRules.KeyNotString, "a key must be a string; quote it");
            return null;
        }

        return key;
    }

    private void Merge(YamlMapBuilder map, ParsingEvent key, ManifestNode value)
    {
        if (map.Merge(value) is not { } replaced)
        {
            events.Report(key, YamlRules.MergeKey, "the value of << must be an object or a list of objects");
        }
        else if (replaced.Count > 0)
        {
            var message =
                $"<< replaces the key \"{replaced[0]}\" above it, as in kubectl, but other tools keep that "
                + "key; move << to the top of the object";
            Warnings.Add((events.Position(key.Start), message));
        }
    }

    private ManifestNode.Sequence? ReadSequence(ParsingEvent start, int depth)
    {
        var items = ImmutableArray.CreateBuilder<ManifestNode>();
        while (events.Next() is { } parsed)
        {
            if (parsed is SequenceEnd)
                return new ManifestNode.Sequence(events.Position(start.Start), items.ToImmutable());
            if (ReadNode(parsed, depth) is not { } item)
                return null;
            items.Add(item);
        }

        return null;
    }

    private ManifestNode.Scalar ReadScalar(Scalar scalar)
    {
        var position = events.Position(scalar.Start);
        if (!scalar.Tag.IsEmpty)
        {
            if (YamlTags.Resolve(scalar.Tag, scalar.Value) is { } tagged)
                return new ManifestNode.Scalar(position, tagged.Kind, tagged.Text);
            events.Report(scalar, YamlRules.Tag, YamlTags.UnsupportedMessage);
        }
        else if (scalar.Style == ScalarStyle.Plain)
        {
            if (YamlScalars.Resolve(scalar.Value) is { } plain)
                return new ManifestNode.Scalar(position, plain.Kind, plain.Text, scalar.Value);
            events.Report(scalar, YamlRules.Number, "JSON has no infinity or NaN; quote the value");
        }

        return new ManifestNode.Scalar(position, ScalarKind.Text, scalar.Value);
    }

    private ManifestNode? RegisterAnchor(ParsingEvent parsed, ManifestNode? node)
    {
        if (node is not null && parsed is NodeEvent { Anchor: { IsEmpty: false } anchor })
            _anchors[anchor.Value] = node;
        return node;
    }

    private ManifestNode? ResolveAlias(AnchorAlias alias, int depth)
    {
        // An anchor is registered only after its node is complete, so a node cannot contain itself.
        if (!_anchors.TryGetValue(alias.Value.Value, out var node))
        {
            const string Message = "this alias has no anchor before it; add one, or quote a value that starts with *";
            events.Report(alias, YamlRules.Alias, Message);
            return new ManifestNode.Scalar(events.Position(alias.Start), ScalarKind.Text, "");
        }

        aliases.Charge(node);
        if (!aliases.IsExceeded)
            return CheckDepth(alias, depth + node.Height) ? node : null;
        var message =
            $"the aliases in this file expand to more than the limit of {limits.MaxAliasNodes} values; "
            + "use fewer or smaller aliases";
        events.Stop(alias, YamlRules.AliasExpansion, message);
        return null;
    }

    private bool CheckDepth(ParsingEvent parsed, int depth)
    {
        if (depth > limits.MaxDepth)
            events.Stop(
                parsed,
                YamlRules.TooDeep,
                $"objects and lists are nested more than {limits.MaxDepth} levels deep"
            );
        return !events.IsStopped;
    }
}
