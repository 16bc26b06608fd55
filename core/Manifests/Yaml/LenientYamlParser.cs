using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using Sharp = SharpYaml.Events;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Presents SharpYaml as a YamlDotNet parser. Like kubectl's parser, SharpYaml follows libyaml, so it reads layouts
/// that YamlDotNet rejects, such as a quoted string whose second line is not indented. Not thread-safe.
/// </summary>
internal sealed class LenientYamlParser(string text) : IParser
{
    /// <summary>
    /// Higher than <see cref="ManifestLimits.MaxDepth"/>, so that the composer reports excessive nesting first.
    /// </summary>
    private const int MaxDepth = 1_000;

    private readonly SharpYaml.IParser _parser = SharpYaml.Parser.CreateParser(new StringReader(text), MaxDepth);

    public ParsingEvent? Current { get; private set; }

    /// <exception cref="YamlException">The syntax is invalid.</exception>
    public bool MoveNext()
    {
        try
        {
            Current = _parser.MoveNext() ? Convert(_parser.Current!) : null;
            return Current is not null;
        }
        catch (SharpYaml.YamlException error)
        {
            throw new YamlException(Convert(error.Start), Convert(error.End), "unexpected text here", error);
        }
    }

    private static ParsingEvent Convert(Sharp.ParsingEvent parsed)
    {
        var start = Convert(parsed.Start);
        var node = parsed as Sharp.NodeEvent;
        var anchor = string.IsNullOrEmpty(node?.Anchor) ? AnchorName.Empty : new AnchorName(node.Anchor);
        var tag = string.IsNullOrEmpty(node?.Tag) ? TagName.Empty : new TagName(node.Tag);
        return parsed switch
        {
            Sharp.Scalar scalar => new Scalar(anchor, tag, scalar.Value, StyleOf(scalar), false, false, start, start),
            Sharp.AnchorAlias alias => new AnchorAlias(new AnchorName(alias.Value), start, start),
            Sharp.MappingStart map => new MappingStart(anchor, tag, false, StyleOf(map), start, start),
            Sharp.MappingEnd => new MappingEnd(start, start),
            Sharp.SequenceStart list => new SequenceStart(anchor, tag, false, StyleOf(list), start, start),
            Sharp.SequenceEnd => new SequenceEnd(start, start),
            Sharp.DocumentStart => new DocumentStart(start, start),
            Sharp.DocumentEnd => new DocumentEnd(true, start, start),
            Sharp.StreamStart => new StreamStart(start, start),
            _ => new StreamEnd(start, start),
        };
    }

    /// <summary>SharpYaml counts lines and columns from 0.</summary>
    private static Mark Convert(SharpYaml.Mark mark) => new(mark.Index, mark.Line + 1, mark.Column + 1);

    /// <summary>The composer only distinguishes plain scalars from all others.</summary>
    private static ScalarStyle StyleOf(Sharp.Scalar scalar) =>
        scalar.Style == SharpYaml.ScalarStyle.Plain ? ScalarStyle.Plain : ScalarStyle.DoubleQuoted;

    private static MappingStyle StyleOf(Sharp.MappingStart map) =>
        map.Style == SharpYaml.YamlStyle.Flow ? MappingStyle.Flow : MappingStyle.Block;

    private static SequenceStyle StyleOf(Sharp.SequenceStart list) =>
        list.Style == SharpYaml.YamlStyle.Flow ? SequenceStyle.Flow : SequenceStyle.Block;
}
