using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Create;

/// <summary>
/// Writes a manifest, and reads the directory again as the reconciler would. It restores the files unless exactly that
/// resource has changed, because an overlay can patch, rename or multiply it, and a file can be ignored.
/// </summary>
internal sealed class ManifestWriter(CliServices services, CreateRequest request)
{
    /// <exception cref="CommandException">
    /// The file would not have the intended effect. Nothing is changed then.
    /// </exception>
    public async Task SaveAsync(string path, string text, DesiredResource desired, CancellationToken cancellationToken)
    {
        if (File.Exists(path) && SourceFiles.Read(path) == text)
        {
            Report("unchanged", path);
            return;
        }

        var writes = ListInKustomization(path).Prepend((Path: path, Text: text)).ToList();
        var originals = writes.ConvertAll(write => File.Exists(write.Path) ? File.ReadAllBytes(write.Path) : null);
        var before = await ReadAsync(desired, cancellationToken);
        var isVerified = false;
        try
        {
            writes.ForEach(write => SourceFiles.Write(write.Path, write.Text));
            if (FindProblem(before, await ReadAsync(desired, cancellationToken), desired) is { } problem)
                throw new CommandException($"nothing was written, because {Display(path)} {problem}");
            isVerified = true;
        }
        finally
        {
            if (!isVerified)
                Restore(writes.Select(write => write.Path).Zip(originals));
        }

        foreach (var (write, original) in writes.Zip(originals))
            Report(original is null ? "created" : "updated", write.Path);
    }

    private static void Restore(IEnumerable<(string Path, byte[]? Content)> files)
    {
        foreach (var (path, content) in files)
        {
            if (content is null && File.Exists(path))
                File.Delete(path);
            else if (content is not null && !File.ReadAllBytes(path).AsSpan().SequenceEqual(content))
                File.WriteAllBytes(path, content);
        }
    }

    private static IEnumerable<DesiredResource> ResourcesOf(ManifestInput input) =>
        input.Files.SelectMany(file => file.Resources);

    private string? FindProblem(ManifestInput before, ManifestInput after, DesiredResource desired)
    {
        if (!before.Problems.IsEmpty)
        {
            services.Console.Warn(
                $"{request.Directory} could not be rendered, so the effect of the file was not checked"
            );
            return null;
        }

        var known = ResourcesOf(before).Select(resource => resource.Hash).ToHashSet(StringComparer.Ordinal);
        var changed = ResourcesOf(after).Where(resource => !known.Contains(resource.Hash)).ToList();
        if (!changed.Exists(IsIntended))
            return $"would not give {desired.Key} these values in {request.Directory}; it is ignored or not rendered, "
                + "or an overlay changes it; choose another file with --file, or edit the overlay";

        return changed.Count > 1 && request.File is null
            ? $"is shared by {string.Join(" and ", changed.Select(resource => resource.Key))}; to change all of them, "
                + "name it with --file"
            : null;

        bool IsIntended(DesiredResource resource) =>
            resource.Key == desired.Key
            && JsonElement.DeepEquals(resource.Manifest.At("spec")!.Value, desired.Manifest.At("spec")!.Value);
    }

    /// <summary>Kustomize ignores a new file that its kustomization does not list.</summary>
    private IEnumerable<(string Path, string Text)> ListInKustomization(string path)
    {
        if (
            File.Exists(path)
            || SourceFiles.FindKustomization(path, services.FullPath(request.Directory)) is not { } kustomization
        )
            return [];

        var entry = Path.GetRelativePath(Path.GetDirectoryName(kustomization)!, path).Replace('\\', '/');
        var listed = YamlEditor.Merge(
            SourceFiles.Read(kustomization),
            0,
            new JsonObject { ["resources"] = new JsonArray(entry) }
        )
            ?? throw new CommandException(
                $"{Display(kustomization)} cannot be edited safely; use --dry-run, and add the file yourself"
            );
        return [(kustomization, listed)];
    }

    private Task<ManifestInput> ReadAsync(DesiredResource desired, CancellationToken cancellationToken) =>
        new ManifestFiles(services, new ReadSettings(desired.Key.Namespace, new HelmOptions())).ReadAsync(
            [request.Directory],
            cancellationToken
        );

    private void Report(string result, string path) =>
        services.Console.Write(StyledLine.Plain($"{result} {Display(path)}"));

    private string Display(string path) => Path.GetRelativePath(services.WorkingDirectory, path);
}
