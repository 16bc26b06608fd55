using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces that only a <see cref="Module"/> names a kind, and that the modules have no cycle. The test reads the
/// source, because an assembly does not show the use of a constant.
/// </summary>
public sealed partial class ModuleTests
{
    private const string AnyModule = "*";

    private static readonly string[] Projects =
    [
        "core",
        "clients",
        "reconciler",
        "worker",
        "webhook",
        "backup",
        "console/Queries",
        "console/Ui",
        "cli",
    ];

    /// <summary>The paths that combine several modules, and the modules that they use.</summary>
    private static readonly (string Path, string[] Modules)[] Exceptions =
    [
        // The registration of the kinds, their controllers and their observers.
        ("core/Kinds/BuiltInKinds.cs", [AnyModule]),
        ("worker/ControllerModules.cs", [AnyModule]),
        ("clients/Observers/ObserverServices.cs", [AnyModule]),
        // The resources that GitOpsKafka creates for its own event topic.
        ("core/EventClusters/", ["Clusters", "ExternalClusters", "Topics", "Users"]),
        // The importer, which writes manifests of each kind.
        ("cli/Import/", [AnyModule]),
        // The risk that the retention of a mirror adds to a plan.
        ("cli/Plans/", ["Mirrors"]),
        // The page of a topic shows its backups.
        ("console/Queries/Topics/", ["Backups"]),
        // The overview of the console shows clusters with their topics, and sources.
        ("console/Queries/Overview/", ["Clusters", "ExternalClusters", "Sources", "Topics"]),
        // The console has a page for each kind.
        ("console/Ui/", [AnyModule]),
        // The demo and its simulated servers.
        ("cli/Demo/", [AnyModule]),
        ("cli/Simulation/", [AnyModule]),
    ];

    private static readonly string[] Modules =
    [
        .. new DirectoryInfo(Path.Combine(Checkout.Root, "core", "Kinds"))
            .GetDirectories()
            .Select(module => module.Name),
    ];

    private static readonly Dictionary<string, string> ModulesByKind = BuiltInKinds.All.ToDictionary(
        kind => kind.Name,
        kind => kind.ClrType.Namespace!.Split('.')[3]
    );

    private static readonly (string File, string Module)[] Uses =
    [
        .. from file in SourceFiles()
        from module in ModulesUsedIn(File.ReadLines(Path.Combine(Checkout.Root, file)))
        select (file, module),
    ];

    [Fact]
    public void Generic_code_names_no_kind_and_a_module_uses_only_those_it_declares()
    {
        var violations = Uses.Where(use =>
                !IsDeclared(use)
                && !Exceptions.Any(exception => exception.Modules.Any(module => Matches(use, exception.Path, module)))
            )
            .Select(use => $"{use.File} uses the module {use.Module}")
            .ToList();

        Assert.True(
            violations.Count == 0,
            $"Query the KindDefinition instead, or move the code to the module:\n{string.Join('\n', violations)}"
        );
    }

    [Fact]
    public void Modules_have_no_cycle()
    {
        var earlier = new List<string>();
        foreach (var module in Module.All)
        {
            Assert.Empty(module.Uses.Except(earlier));
            earlier.Add(module.Name);
        }
        Assert.Equal(Modules.Order(), earlier.Order());
    }

    [Fact]
    public void Every_declared_use_and_part_is_needed() => Assert.All(Module.All, module =>
        {
            var uses = Uses.Where(use => Module.Of(use.File) == module).ToList();
            Assert.Empty(module.Uses.Except(uses.Select(use => use.Module)));
            Assert.All(module.Parts, part => Assert.Contains(uses, use => Matches(use, part, module.Name)));
        });

    /// <summary>Everything else asks the <c>ServerPolicy</c> what the server allows.</summary>
    [Fact]
    public void Few_files_ask_whether_a_server_is_external()
    {
        var files = SourceFiles()
            .Where(file => ExternalTest().IsMatch(File.ReadAllText(Path.Combine(Checkout.Root, file))))
            .ToList();

        Assert.True(files.Count is > 0 and <= 15, string.Join('\n', files));
    }

    /// <summary>A global using would hide from this class which files use the module.</summary>
    [Fact]
    public void No_module_is_a_global_using() =>
        Assert.Empty(
            ModulesUsedIn(
                from project in Projects
                from file in Directory.GetFiles(Path.Combine(Checkout.Root, project), "*.*pro*")
                from line in File.ReadLines(file)
                where line.Contains("<Using ", StringComparison.Ordinal)
                select line
            )
        );

    [Fact]
    public void Exceptions_are_few() => Assert.InRange(Exceptions.Length, 1, 11);

    [Fact]
    public void Every_exception_is_needed() =>
        Assert.Empty(
            from exception in Exceptions
            from module in exception.Modules
            where !Uses.Any(use => Matches(use, exception.Path, module))
            select $"{exception.Path} does not use the module {module}"
        );

    [Fact]
    public void Every_product_project_is_checked() =>
        Assert.Equal(
            new DirectoryInfo(Checkout.Root)
                .GetFiles("*.csproj", new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 2 })
                .Select(project =>
                    Path.GetRelativePath(Checkout.Root, project.DirectoryName!)
                        .Replace(Path.DirectorySeparatorChar, '/')
                )
                .Where(folder => folder.Split('/')[0] is not ("tests" or "artifacts"))
                .Order(),
            Projects.Order()
        );

    [Theory]
    [InlineData("using GitOpsKafka.Core.Kinds.Topics.Rules;", "Topics")]
    [InlineData("using GitOpsKafka.Worker.Users;", "Users")]
    [InlineData("var name = Kinds.Clusters.KafkaCluster.KindName;", "Clusters")]
    [InlineData("if (key.Kind == \"RestProxy\")", "Karapace")]
    [InlineData("using GitOpsKafka.Worker.Runner;", null)]
    [InlineData("/// For example, \"KafkaTopic\".", null)]
    public void Use_of_a_module_is_recognized(string line, string? module) =>
        Assert.Equal(module, ModulesUsedIn([line]).SingleOrDefault());

    private static bool IsDeclared((string File, string Module) use) =>
        Module.Of(use.File) is { } owner && (owner.Name == use.Module || owner.Uses.Contains(use.Module));

    private static bool Matches((string File, string Module) use, string path, string module) =>
        use.File.StartsWith(path, StringComparison.Ordinal) && (module == AnyModule || module == use.Module);

    /// <summary>Returns the paths of the source files, with forward slashes.</summary>
    private static IEnumerable<string> SourceFiles() =>
        from project in Projects
        from file in Directory.GetFiles(Path.Combine(Checkout.Root, project), "*.cs", SearchOption.AllDirectories)
        let parts = Path.GetRelativePath(Checkout.Root, file).Split(Path.DirectorySeparatorChar)
        where !parts.Contains("bin") && !parts.Contains("obj")
        select string.Join('/', parts);

    /// <summary>Returns the modules whose namespace appears in the code, or whose kind appears as a string.</summary>
    private static IEnumerable<string> ModulesUsedIn(IEnumerable<string> lines) =>
        lines
            .Where(line => !line.TrimStart().StartsWith("//", StringComparison.Ordinal))
            .SelectMany(line => NamespaceOrString().Matches(line))
            .Select(match =>
                ModulesByKind.GetValueOrDefault(match.Groups["string"].Value, match.Groups["module"].Value)
            )
            .Where(Modules.Contains)
            .Distinct();

    [GeneratedRegex(@"\b(Kinds|Observers|Worker)\.(?<module>\w+)|""(?<string>\w+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex NamespaceOrString();

    [GeneratedRegex(@"(ServerPolicy|Identity|other)\.IsExternal\b|\|\| IsExternal\b|IsExternal \|\|")]
    private static partial Regex ExternalTest();
}
