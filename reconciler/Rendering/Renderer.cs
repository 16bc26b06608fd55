using System.ComponentModel;
using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Runs render jobs and caches each result by the hash of its input, so a commit renders only what it changes.
/// Not thread-safe.
/// </summary>
internal sealed partial class Renderer(GitSourceOptions options)
{
    private const int MaxMessageLength = 2_000;

    /// <summary>Redacting shorter values would garble messages.</summary>
    private const int MinSecretLength = 4;

    private readonly Dictionary<string, RenderResult> _cache = new(StringComparer.Ordinal);
    private readonly HashSet<string> _used = new(StringComparer.Ordinal);

    [GeneratedRegex(@"[\s\p{Cc}]+")]
    private static partial Regex Whitespace { get; }

    /// <summary>
    /// Kustomize repeats an inline patch or a generator that it cannot load. Either can hold secrets.
    /// </summary>
    [GeneratedRegex(@" with config: `[^`]*`|\[patch: ""(\\.|[^""\\])*""\]", RegexOptions.ExplicitCapture)]
    private static partial Regex QuotedInput { get; }

    /// <summary>Warnings about deprecated fields, and a hint about a flag that users cannot pass.</summary>
    [GeneratedRegex(@"^(# Warning:|Use --debug flag).*$", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Noise { get; }

    /// <summary>
    /// Renders the jobs in order. It stops at a retryable failure, which later jobs would likely repeat.
    /// </summary>
    public List<RenderedFolder> Render(IEnumerable<RenderJob> jobs, CancellationToken cancellationToken)
    {
        var renders = new List<RenderedFolder>();
        var totalBytes = 0L;
        foreach (var job in jobs)
        {
            var result = job.Errors.Count > 0 ? new RenderResult([], job.Errors) : RunCached(job, cancellationToken);
            totalBytes += result.Output.Length;
            var isTooLarge = totalBytes > options.MaxTotalBytes;
            renders.Add(new RenderedFolder(job, isTooLarge ? TooMuchOutput(job) : result));
            if (isTooLarge || result.IsRetryable)
                break;
        }

        return renders;
    }

    /// <summary>Removes the results that were not used since the last call.</summary>
    public void EvictUnused()
    {
        foreach (var key in _cache.Keys.Where(key => !_used.Contains(key)).ToList())
            _cache.Remove(key);
        _used.Clear();
    }

    private RenderResult RunCached(RenderJob job, CancellationToken cancellationToken)
    {
        if (job.Fingerprint() is not { } key)
            return Run(job, cancellationToken);
        _used.Add(key);
        if (_cache.TryGetValue(key, out var cachedResult))
            return cachedResult;
        var result = Run(job, cancellationToken);
        // There is room for the previous revision and the new one, but not for a long run of rejected commits.
        var hasRoom = _cache.Values.Sum(cached => (long)cached.Output.Length) <= 2 * options.MaxTotalBytes;
        if (!result.IsRetryable && hasRoom)
            _cache[key] = result;
        return result;
    }

    private RenderResult Run(RenderJob job, CancellationToken cancellationToken)
    {
        if (ToolProcess.Find(job.Tool, options.ToolPath) is not { } program)
            return Missing(job, job.Tool);
        var arguments = job.Arguments.ToList();
        if (job.RunsHelm)
        {
            if (ToolProcess.Find(RenderJob.Helm, options.ToolPath) is not { } helm)
                return Missing(job, RenderJob.Helm);
            arguments.AddRange(["--enable-helm", $"--helm-command={helm}"]);
        }

        try
        {
            using var folder = new RenderDirectory();
            if (folder.Fill(job, new ValuesSchemaGuard(options.MaxTotalBytes)) is { } problem)
                return Failed(job, GitRule.RenderForbidden, Clean(problem, job, folder));
            using var span = Spans.StartChild(job.Tool);
            var exit = new ToolProcess(options).Run(program, arguments, folder.Path, cancellationToken);
            return ResultOf(job, exit, folder);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or Win32Exception)
        {
            var message =
                $"{job.Tool} could not run: {failure.Message}: "
                + "check that the program is executable and that the temporary directory is writable";
            return Failed(job, GitRule.RenderFailed, message, isRetryable: true);
        }
    }

    private RenderResult ResultOf(RenderJob job, ToolExit exit, RenderDirectory folder)
    {
        var command = $"{job.Tool} {job.Arguments[0]}";
        switch (exit.Exceeded)
        {
            case ToolLimit.Output:
                return TooMuchOutput(job);
            case ToolLimit.Memory:
                return Failed(
                    job,
                    GitRule.RenderLimit,
                    $"{command} used more than {options.MaxRenderMemoryBytes} bytes of memory: "
                        + "split the input, or raise MaxRenderMemoryBytes"
                );
            case ToolLimit.Time:
                return Failed(
                    job,
                    GitRule.RenderLimit,
                    $"{command} did not finish within {options.RenderTimeout.TotalSeconds:0.#} s: "
                        + "split the input, or raise RenderTimeout",
                    isRetryable: true
                );
        }

        if (exit.Code == 0)
            return new RenderResult(exit.Output, []) { Rewritten = FindRewritten(job, exit.Output) };
        // Exit codes above 128 mean that a signal ended the tool, for example from the out-of-memory killer.
        var message = $"{command} failed with exit code {exit.Code}: {Clean(exit.Error, job, folder)}";
        return Failed(job, GitRule.RenderFailed, message, isRetryable: exit.Code > 128);
    }

    private static List<ManifestError> FindRewritten(RenderJob job, byte[] output)
    {
        var inputs = job
            .Inputs.Values.Where(file => ManifestTree.IsYaml(file.Name) || RenderMarker.IsMarkerName(file.Name))
            .UnionBy(job.Manifests, file => file.Path)
            .SelectMany(file => RenderMarker.Parse(file).Documents.Select(root => (file.DisplayPath, root)));
        var errors = RenderedScalars.FindRewritten(inputs, output, job.RunsHelm || job.Tool == RenderJob.Helm);
        return [.. errors.Take(RenderJob.MaxErrors)];
    }

    /// <summary>Returns a tool's message on one line, with repository paths and without secret values.</summary>
    private static string Clean(string message, RenderJob job, RenderDirectory folder)
    {
        var text = QuotedInput.Replace(Noise.Replace(message, ""), " [omitted]");
        var secrets = job.Secrets.Where(value => value.Length >= MinSecretLength);
        foreach (var secret in secrets.OrderByDescending(value => value.Length))
            text = text.Replace(secret, "[redacted]", StringComparison.Ordinal);
        text = Whitespace.Replace(folder.RemovePrefix(text), " ").Trim();
        // Go wraps errors from the outside in, so the cause is at the end.
        return text.Length <= MaxMessageLength ? text : "..." + text[^MaxMessageLength..];
    }

    private RenderResult TooMuchOutput(RenderJob job) =>
        Failed(
            job,
            GitRule.RenderLimit,
            $"the rendered manifests exceed {options.MaxTotalBytes} bytes: split the source, or raise MaxTotalBytes"
        );

    private static RenderResult Missing(RenderJob job, string tool) =>
        Failed(
            job,
            GitRule.ToolMissing,
            $"{tool} is needed to render this folder and was not found on PATH: install {tool}",
            isRetryable: true
        );

    private static RenderResult Failed(RenderJob job, string rule, string message, bool isRetryable = false) =>
        new([], [GitRule.At(job.Marker.DisplayPath, rule, message)], isRetryable);
}
