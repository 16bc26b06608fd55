using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Tests.Integration.SelfService;

/// <summary>Turns the snippets of a "Connect" card into programs. Only the mount path is replaced.</summary>
/// <param name="card">The card in the JSON of a page.</param>
/// <param name="mount">The folder with the files of the user's Secret.</param>
internal sealed class ConnectCard(JsonElement card, string mount)
{
    /// <summary>Runs a command of the card in a shell, and returns its output.</summary>
    public async Task<string> RunInShellAsync(string client, string? input, CancellationToken cancellationToken)
    {
        var path = $"{Path.GetDirectoryName(TestDependencies.Current.Kcat)}:/usr/bin:/bin";
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["PATH"] = path,
            ["LD_LIBRARY_PATH"] = LinkLibrdkafka(),
        };
        var run = await ToolRun.RunAsync("sh", ["-c", CodeOf(client)], cancellationToken, environment, input: input);
        return run.EnsureSuccess().Output;
    }

    /// <summary>Inserts the Java snippet in a program of this folder, and returns the arguments for Java.</summary>
    public string[] WriteJava(string file, string classPath)
    {
        var program = File.ReadAllText(Path.Combine(Checkout.Root, "tests", "Integration", "SelfService", file));
        var path = Path.Combine(mount, file);
        File.WriteAllText(path, program.Replace("// SNIPPET", CodeOf("Java"), StringComparison.Ordinal));
        return ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath, path];
    }

    /// <summary>Compiles the .NET snippet with the compiler of the SDK, runs it, and returns its result.</summary>
    public async Task<ClientConfig> CompileDotNetAsync(CancellationToken cancellationToken)
    {
        var (source, library) = (Path.Combine(mount, "Snippet.cs"), Path.Combine(mount, "Snippet.dll"));
        var program = $$"""
            using System.Collections.Generic;
            using System.IO;
            using Confluent.Kafka;

            public static class Snippet
            {
                public static ClientConfig Run()
                {
                    {{CodeOf(".NET")}}
                    return config;
                }
            }
            """;
        await File.WriteAllTextAsync(source, program, cancellationToken);
        var runtime = RuntimeEnvironment.GetRuntimeDirectory();
        var compiler = Directory
            .GetDirectories(Path.Combine(runtime, "..", "..", "..", "sdk"))
            .Select(sdk => Path.Combine(sdk, "Roslyn", "bincore", "csc.dll"))
            .First(File.Exists);
        string[] references =
        [
            typeof(object).Assembly.Location,
            typeof(ClientConfig).Assembly.Location,
            Path.Combine(runtime, "System.Runtime.dll"),
            Path.Combine(runtime, "System.Collections.dll"),
        ];
        string[] arguments = [compiler, "-t:library", $"-out:{library}", $"-r:{string.Join(',', references)}", source];
        (await ToolRun.RunAsync("dotnet", arguments, cancellationToken)).EnsureSuccess();

        var assembly = Assembly.Load(await File.ReadAllBytesAsync(library, cancellationToken));
        return (ClientConfig)assembly.GetType("Snippet")!.GetMethod("Run")!.Invoke(null, null)!;
    }

    /// <summary>
    /// Returns a folder with the librdkafka of the .NET client. The one that Debian's kcat uses is older than 2.6.1, so
    /// Kafka 4 rejects its SCRAM login.
    /// </summary>
    private string LinkLibrdkafka()
    {
        var link = Path.Combine(mount, "librdkafka.so.1");
        if (File.Exists(link))
            return mount;

        // Reading the version loads the library.
        Assert.True(Library.Version >= 0x02060100, Library.VersionString);
        using var process = Process.GetCurrentProcess();
        var library = process
            .Modules.Cast<ProcessModule>()
            .First(module => module.FileName.EndsWith("librdkafka.so", StringComparison.Ordinal));
        File.CreateSymbolicLink(link, library.FileName);
        return mount;
    }

    private string CodeOf(string client) =>
        card.GetProperty("snippets")
            .EnumerateArray()
            .Single(snippet => snippet.GetProperty("client").ValueEquals(client))
            .GetProperty("code")
            .GetString()!
            .Replace(ClientSnippets.MountPath, mount, StringComparison.Ordinal);
}
