using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Tests.Unit.Cli;

namespace GitOpsKafka.Tests.Unit.Docs;

public sealed class DocumentedCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void Every_command_line_in_the_manual_parses()
    {
        var blocks = CodeBlock.InManual().ToList();

        Assert.NotEmpty(blocks.SelectMany(ShellCommands.Of));
        ManualPages.AssertNoProblems([.. blocks.SelectMany(ProblemsOf)]);
    }

    [Theory]
    [InlineData("sh", "gitopskafka plan --colour > plan.txt  # a comment")]
    [InlineData("sh", "kustomize build . | A=1 gitopskafka plan \\\n  '--colour'")]
    [InlineData("sh", "source <(gitopskafka plan --colour)")]
    [InlineData("sh", "kubectl -n gitopskafka exec worker-0 -- gitopskafka plan --colour")]
    [InlineData("sh", "cat <<'END'\ngitopskafka is text here\nEND\ngitopskafka plan --colour")]
    [InlineData("console", "$ gitopskafka plan --colour\ngitopskafka is output here")]
    public void Unknown_option_is_found(string language, string script)
    {
        var problem = Assert.Single(ProblemsOf(new CodeBlock("page.md", 3, language, script)));

        Assert.StartsWith(
            "page.md:3: gitopskafka plan --colour: unknown option --colour",
            problem,
            StringComparison.Ordinal
        );
    }

    private IEnumerable<string> ProblemsOf(CodeBlock block)
    {
        var services = _harness.CreateServices(new CliConsole(TextWriter.Null, TextWriter.Null));
        foreach (var arguments in ShellCommands.Of(block))
        {
            var (parsed, unusedOptions) = CommandRunner.Parse(RootCommandFactory.Create(services), arguments);
            var ignored = unusedOptions
                .Where(option => parsed.GetResult(option) is not null)
                .Select(option => $"{option.Name} has no effect");
            foreach (var error in CommandRunner.ErrorsOf(parsed).Concat(ignored))
                yield return $"{block.Page}:{block.Line}: gitopskafka {string.Join(' ', arguments)}: {error}";
        }
    }
}
