namespace GitOpsKafka.TestCluster;

/// <summary>Compiles the plugins in this folder with the compiler module that Debian's Java runtime includes.</summary>
public static class JavaPlugin
{
    public static async Task CompileAsync(
        KafkaDistribution kafka,
        string source,
        string jarFile,
        CancellationToken cancellationToken
    )
    {
        using var classes = new TempFolder("classes");
        var libraries = string.Join(':', Directory.GetFiles(Path.Combine(kafka.Home, "libs"), "kafka-*.jar"));
        var path = Path.Combine(Checkout.Root, "tests", "cluster", source);
        await RunAsync("jdk.compiler/com.sun.tools.javac.Main", "-cp", libraries, "-d", classes.Path, path);
        await RunAsync("jdk.jartool/sun.tools.jar.Main", "cf", jarFile, "-C", classes.Path, ".");

        async Task RunAsync(string tool, params string[] arguments)
        {
            string[] options = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-m", tool];
            (await ToolRun.RunAsync(kafka.Java, [.. options, .. arguments], cancellationToken)).EnsureSuccess();
        }
    }
}
