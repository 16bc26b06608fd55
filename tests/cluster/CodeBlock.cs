using System.Text.RegularExpressions;

namespace GitOpsKafka.TestCluster;

/// <summary>A fenced code block of a Markdown page. Immutable.</summary>
/// <param name="Page">The path of the page, relative to the checkout.</param>
/// <param name="Line">The line number of the opening fence.</param>
/// <param name="Heading">The text of the closest heading above the block.</param>
/// <param name="Introduction">The text between the previous heading or block and this block, as one line.</param>
/// <param name="Language">The word after the opening fence, such as <c>yaml</c>.</param>
/// <param name="Text">The contents, without the indentation of the fence.</param>
public sealed partial record CodeBlock(
    string Page,
    int Line,
    string Heading,
    string Introduction,
    string Language,
    string Text
)
{
    /// <summary>The page and the line, for messages.</summary>
    public string Location => $"{Page}:{Line}";

    /// <summary>Returns the blocks of a page in the checkout, in order.</summary>
    public static IReadOnlyList<CodeBlock> Read(string page)
    {
        var lines = File.ReadAllLines(Path.Combine(Checkout.Root, page));
        var blocks = new List<CodeBlock>();
        var heading = "";
        var prose = new List<string>();
        for (var index = 0; index < lines.Length; index++)
        {
            if (OpeningFence().Match(lines[index]) is { Success: true } fence)
            {
                var indentation = fence.Groups["indentation"].Length;
                var body = lines.Skip(index + 1).TakeWhile(line => line.Trim() != "```").ToList();
                var text = string.Concat(body.Select(line => line[Math.Min(indentation, line.Length)..] + "\n"));
                var introduction = string.Join(' ', prose).Trim();
                blocks.Add(new CodeBlock(page, index + 1, heading, introduction, fence.Groups["language"].Value, text));
                prose.Clear();
                index += body.Count + 1;
            }
            else if (lines[index].StartsWith('#'))
            {
                heading = lines[index].TrimStart('#', ' ');
                prose.Clear();
            }
            else
            {
                prose.Add(lines[index].Trim());
            }
        }

        return blocks;
    }

    [GeneratedRegex(@"^(?<indentation> *)```(?<language>\w*)$")]
    private static partial Regex OpeningFence();
}
