using System.Diagnostics;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>Runs Kustomize or Helm once, with a clean environment and limits on time, memory and output.</summary>
internal sealed class ToolProcess(GitSourceOptions options)
{
    private const int MaxErrorBytes = 1 << 20;

    /// <summary>
    /// The scans reject every remote reference. As a second barrier, HTTP requests go to a proxy with an invalid port,
    /// so they fail before a socket is opened.
    /// </summary>
    private const string NoNetworkProxy = "http://127.0.0.1:99999";

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(25);

    private volatile ToolLimit _exceeded;

    /// <summary>Returns the full path of a program, or null. Relative folders are skipped.</summary>
    /// <param name="searchPath">Folders in the format of PATH; null for the PATH of this process.</param>
    public static string? Find(string tool, string? searchPath) =>
        (searchPath ?? Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Where(Path.IsPathFullyQualified)
            .Select(folder => Path.Join(folder, OperatingSystem.IsWindows() ? tool + ".exe" : tool))
            .FirstOrDefault(File.Exists);

    /// <summary>Blocks until the program exits or is killed for exceeding a limit.</summary>
    public ToolExit Run(
        string program,
        IEnumerable<string> arguments,
        string directory,
        CancellationToken cancellationToken
    )
    {
        using var process = Process.Start(StartInfo(program, arguments, directory))!;
        process.StandardInput.Close();
        using var output = new MemoryStream();
        using var error = new MemoryStream();
        var outputReader = StartReader(process.StandardOutput.BaseStream, output, options.MaxTotalBytes);
        var errorReader = StartReader(process.StandardError.BaseStream, error, MaxErrorBytes);
        var started = Stopwatch.GetTimestamp();
        while (!process.WaitForExit(CheckInterval))
        {
            if (Stopwatch.GetElapsedTime(started) > options.RenderTimeout)
                _exceeded = ToolLimit.Time;
            else if (ResidentBytes(process.Id) > options.MaxRenderMemoryBytes)
                _exceeded = ToolLimit.Memory;
            if (_exceeded != ToolLimit.None || cancellationToken.IsCancellationRequested)
                process.Kill(entireProcessTree: true);
        }

        outputReader.Join();
        errorReader.Join();
        cancellationToken.ThrowIfCancellationRequested();
        return new ToolExit(process.ExitCode, output.ToArray(), Encoding.UTF8.GetString(error.ToArray()), _exceeded);
    }

    private ProcessStartInfo StartInfo(string program, IEnumerable<string> arguments, string directory)
    {
        var info = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = directory,
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var home = Directory.CreateDirectory(Path.Join(directory, "home")).FullName;
        info.Environment.Clear();
        // An empty folder as PATH and HOME hides git, plugins, kubeconfigs and registry credentials.
        foreach (var name in (string[])["PATH", "HOME", "TMPDIR", "USERPROFILE", "APPDATA", "TEMP"])
            info.Environment[name] = home;
        info.Environment["HTTP_PROXY"] = NoNetworkProxy;
        info.Environment["HTTPS_PROXY"] = NoNetworkProxy;
        info.Environment["HELM_NO_PLUGINS"] = "1";
        // Go collects garbage more often near this soft limit, which keeps a legitimate render below the hard limit.
        info.Environment["GOMEMLIMIT"] = $"{options.MaxRenderMemoryBytes / 4 * 3}";
        return info;
    }

    /// <summary>Drains a pipe on a dedicated thread, because the caller is the blocking Git thread.</summary>
    private Thread StartReader(Stream pipe, MemoryStream content, long maxBytes)
    {
        var thread = new Thread(Drain) { Name = "render output", IsBackground = true };
        thread.Start();
        return thread;

        void Drain()
        {
            using (pipe)
            {
                var buffer = new byte[64 << 10];
                for (var read = pipe.Read(buffer); read > 0; read = pipe.Read(buffer))
                {
                    if (content.Length + read > maxBytes)
                        _exceeded = ToolLimit.Output;
                    else
                        content.Write(buffer, 0, read);
                }
            }
        }
    }

    /// <summary>
    /// Returns the memory that a process and its descendants have allocated; 0 on systems without /proc. A template
    /// that allocates without bounds would otherwise get the reconciler's whole container killed.
    /// </summary>
    private static long ResidentBytes(int processId)
    {
        const string Field = "RssAnon:";
        if (!OperatingSystem.IsLinux())
            return 0;
        try
        {
            var line = File.ReadLines($"/proc/{processId}/status")
                .FirstOrDefault(line => line.StartsWith(Field, StringComparison.Ordinal));
            var own = line is null ? 0 : long.Parse(line[Field.Length..^"kB".Length]) << 10;
            var children = Directory
                .EnumerateDirectories($"/proc/{processId}/task")
                .Select(task => Path.Join(task, "children"))
                .Where(File.Exists)
                .SelectMany(file => File.ReadAllText(file).Split(' ', StringSplitOptions.RemoveEmptyEntries));
            return own + children.Sum(child => ResidentBytes(int.Parse(child)));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The process or one of its threads exited during the check. The next check measures again.
            return 0;
        }
    }
}

/// <summary>How a tool ended.</summary>
/// <param name="Exceeded">The limit for which the tool was killed. Its output is incomplete then.</param>
internal sealed record ToolExit(int Code, byte[] Output, string Error, ToolLimit Exceeded);

internal enum ToolLimit
{
    None,
    Time,
    Memory,
    Output,
}
