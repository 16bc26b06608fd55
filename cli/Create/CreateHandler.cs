using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Templates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Create;

/// <summary>Runs a <c>create</c> command. It writes a file only after the new content has passed validation.</summary>
internal sealed class CreateHandler(CliServices services, CreateRequest request)
{
    private string Root => Path.TrimEndingDirectorySeparator(services.FullPath(request.Directory));

    public async Task<int> RunAsync(ManifestEdit edit, CancellationToken cancellationToken)
    {
        var input = await ReadAsync(request.Directory, cancellationToken);
        var own = ResourcesOf(input);
        List<Resource> known = request.Among is null
            ? own
            : [.. own, .. ResourcesOf(await ReadAsync(request.Among, cancellationToken))];
        var rendered = own.FindAll(resource =>
            edit.Names(resource) && (request.Namespace is null || request.Namespace == resource.Metadata.Namespace)
        );
        var existing = FindExisting(edit, input, isRendered: rendered.Count > 0);

        // A kustomization can replace the namespace, the cluster and any other field of the file.
        var current = rendered is [var only] ? only : null;
        var @namespace = request.Namespace
            ?? current?.Metadata.Namespace
            ?? existing?.Namespace
            ?? FindNamespace(own, existing);
        var fileNamespace = existing?.Namespace ?? @namespace;
        var name = existing?.ResourceName ?? DraftTarget.ResourceNameOf(edit.Name);
        var stored = existing is null
            ? null
            : Parse(existing.Path, SourceFiles.Read(existing.Path), edit.Kind, name, fileNamespace).Value;
        var old = current ?? stored;

        using var lookup = new ClusterLookup(services, request, known);
        var candidates = old is null ? lookup.CandidatesFor(@namespace) : [ResourceKinds.Of(old).ParentOf(old)!];
        if (request.Cluster is not null && !lookup.CandidatesFor(@namespace).Contains(candidates[0]))
            throw new CommandException(
                $"{Display(existing!.Path)} declares {edit.Name} on {candidates[0]}; for another cluster, use another "
                    + "namespace or directory"
            );

        var cluster = await lookup.FindAsync(candidates, cancellationToken);
        var target = new DraftTarget(@namespace, cluster?.Key ?? candidates[0], cluster)
        {
            Labels = request.Labels,
            Annotations = request.Annotations,
        };
        var change = old is null ? Add(edit, target, own) : Edit(existing!, edit.Patch(old, cluster));
        var inFile = Parse(change.Path, change.Text, edit.Kind, name, fileNamespace);
        var desired = Render(edit, change, inFile, @namespace, cancellationToken);

        var undeclared = desired.Value is KafkaUser user
            ? UndeclaredTopics.Describe(old as KafkaUser, user, known.OfType<KafkaTopic>())
            : [];
        foreach (var note in change.Notes.Concat(undeclared))
            services.Console.Note($"note: {note}");
        if (!await ValidateAsync(lookup, known, cluster, old, desired, cancellationToken))
            return ExitCode.Findings;

        if (request.IsDryRun)
            services.Console.WriteData(change.Text);
        else
            new ManifestWriter(services, request).Save(change);
        return ExitCode.Success;
    }

    private static List<Resource> ResourcesOf(ManifestInput input) =>
        [.. input.Files.SelectMany(file => file.Resources).Select(desired => desired.Value)];

    private static bool IsUpdateRule(string id) =>
        !RuleSet.All.Any(rule => rule.Id == id && rule.Moment == RuleMoment.State);

    private static string FindNamespace(List<Resource> own, SourceDocument? existing)
    {
        var namespaces = own.Where(resource =>
                resource is KafkaTopic or KafkaUser
                && (existing is null || resource.Metadata.Name == existing.ResourceName)
            )
            .Select(resource => resource.Metadata.Namespace)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        return namespaces is [var only]
            ? only
            : throw new CommandException(
                $"--namespace is required, because the manifests use {Print.Count(namespaces.Count, "namespace")}"
            );
    }

    private DesiredResource Render(
        ManifestEdit edit,
        FileChange change,
        DesiredResource inFile,
        string @namespace,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return new RenderPreview(services, request, @namespace).Render(edit, change, inFile, cancellationToken);
        }
        catch (CommandException problem)
        {
            if (!request.IsDryRun)
                throw new CommandException($"nothing was written, because {problem.Message}", problem);

            // A dry run is how users get the text for a place that this command cannot edit.
            services.Console.Warn(problem.Message);
            return inFile;
        }
    }

    private async Task<ManifestInput> ReadAsync(string directory, CancellationToken cancellationToken)
    {
        if (!Directory.Exists(services.FullPath(directory)))
            throw new CommandException($"{directory}: no such directory");

        var input = await new ManifestFiles(services, new ReadSettings(request.Namespace, new HelmOptions())).ReadAsync(
            [directory],
            cancellationToken
        );
        if (input.Problems.Concat(input.Files.SelectMany(file => file.Errors)).FirstOrDefault() is { } first)
            services.Console.Warn($"some manifests in {directory} were ignored: {input.Locate(first)}");
        return input;
    }

    /// <param name="isRendered">Whether the directory yields the resource in the requested namespace.</param>
    private SourceDocument? FindExisting(ManifestEdit edit, ManifestInput input, bool isRendered)
    {
        // Kustomizations include files outside the directory, such as those in ../base.
        var included = input
            .Renders.SelectMany(render => render.Job.Manifests)
            .Select(file => services.FullPath(file.DisplayPath))
            .ToHashSet(StringComparer.Ordinal);
        var named = (request.File is null ? included.Prepend(Root) : [services.FullPath(request.File)])
            .SelectMany(path => SourceFiles.Find(path, edit.Kind))
            .Where(document => document.Name == edit.Name)
            .DistinctBy(document => (document.Path, document.Index))
            .ToList();
        var found = named.FindAll(document =>
            (document.Namespace ?? request.Namespace) == (request.Namespace ?? document.Namespace)
        );
        if (found.Count == 0 && isRendered)
            found = named.FindAll(document => included.Contains(document.Path));
        if (found.Count > 1)
            throw new CommandException(
                $"{edit.Name} is declared in "
                    + string.Join(" and ", found.Select(document => Display(document.Path)))
                    + "; select one with --file or --namespace"
            );
        if (found.Count == 0 && isRendered)
            throw new CommandException(
                $"{edit.Name} is declared in a template, a list or another file than --file; edit it there"
            );
        if (
            found.Count == 0
            && request is { File: null, IsDryRun: false }
            && input.Renders.FirstOrDefault(render => render.Job.Errors.Count > 0) is { } incomplete
        )
            throw new CommandException(
                $"{edit.Name} may be declared in a part of {incomplete.Name} that cannot be read; correct that, or "
                    + "name a file with --file"
            );
        if (found.Count == 0 && edit.Create is null)
            throw new CommandException(
                $"no manifest in {request.Directory} declares {edit.Name}; run gitopskafka create user first"
            );
        return found.FirstOrDefault();
    }

    private FileChange Add(ManifestEdit edit, DraftTarget target, List<Resource> own)
    {
        var name = DraftTarget.ResourceNameOf(edit.Name);
        if (
            name.Length == 0
            || own.Exists(resource =>
                resource.Kind == edit.Kind
                && resource.Metadata.Namespace == target.Namespace
                && resource.Metadata.Name == name
            )
        )
            throw new CommandException(
                $"{edit.Name}: the resource name \"{name}\" is empty or taken; write this manifest yourself"
            );

        var draft = edit.Create!(target);
        var yaml = YamlText.Write(JsonSerializer.SerializeToElement(draft.Json));
        var folder = ChooseFolder(edit.Kind, target.Namespace, own);
        var path = request.File is null ? Path.Join(folder, $"{name}.yaml") : services.FullPath(request.File);
        if (!ManifestTree.IsYaml(path))
            throw new CommandException($"--file {request.File}: a new manifest needs a .yaml or .yml file");
        if (!File.Exists(path))
            return new(path, yaml, draft.Json, draft.Notes);

        var text = SourceFiles.Read(path);
        var added = $"{(text is "" or [.., '\n'] ? "" : "\n")}---\n{yaml}";
        return new(
            path,
            text + (text.Contains("\r\n", StringComparison.Ordinal) ? added.ReplaceLineEndings("\r\n") : added),
            draft.Json,
            draft.Notes
        );
    }

    /// <summary>
    /// Returns the folder of a resource of the same kind, or else a place next to one of the other kind.
    /// </summary>
    private string ChooseFolder(string kind, string @namespace, List<Resource> own)
    {
        var (name, otherKind, otherName) =
            kind == KafkaTopic.KindName
                ? ("topics", KafkaUser.KindName, "users")
                : ("users", KafkaTopic.KindName, "topics");
        if (FolderOf(kind) is { } same)
            return same;

        var other = FolderOf(otherKind) ?? Path.Join(Root, otherName);
        return other != Root && Path.GetFileName(other) == otherName
            ? Path.Join(Path.GetDirectoryName(other), name)
            : other;

        // A manifest that nothing reads, such as an ignored one, is no example.
        string? FolderOf(string wanted) =>
            SourceFiles
                .Find(Root, wanted)
                .Where(document =>
                    (document.Namespace ?? @namespace) == @namespace
                    && own.Exists(resource => resource.Metadata.Name == document.ResourceName)
                )
                .Select(document => Path.GetDirectoryName(document.Path))
                .FirstOrDefault();
    }

    private FileChange Edit(SourceDocument document, Draft<JsonObject> spec)
    {
        if (SourceFiles.IsTemplate(document.Path))
            throw new CommandException($"{Display(document.Path)} is a Helm template; edit it or its values yourself");

        var patch = new JsonObject
        {
            ["metadata"] = new JsonObject
            {
                ["labels"] = JsonSerializer.SerializeToNode(request.Labels),
                ["annotations"] = JsonSerializer.SerializeToNode(request.Annotations),
            },
            ["spec"] = spec.Json,
        };
        var text = YamlEditor.Merge(SourceFiles.Read(document.Path), document.Index, patch)
            ?? throw new CommandException(
                $"{Display(document.Path)} cannot be edited safely, for example because of an alias; add this to the "
                    + $"spec yourself: {spec.Json.ToJsonString()}"
            );
        return new(document.Path, text, patch, spec.Notes);
    }

    /// <exception cref="CommandException">The file has an error in its text or its structure.</exception>
    private DesiredResource Parse(string path, string text, string kind, string name, string @namespace)
    {
        var file = ManifestParser.Parse(Display(path), Encoding.UTF8.GetBytes(text), CliLimits.Manifests(@namespace));
        return
            file.Errors.IsEmpty
            && file.Resources.FirstOrDefault(desired => desired.Key == ResourceKey.TryOf(kind, @namespace, name))
                is { } found
            ? found
            : throw new CommandException(
                "nothing was written: "
                    + $"{(file.Errors.IsEmpty ? $"{Display(path)} lacks {name}" : string.Join("; ", file.Errors))}"
            );
    }

    /// <returns>False if the manifest is denied.</returns>
    private async Task<bool> ValidateAsync(
        ClusterLookup lookup,
        List<Resource> known,
        Resource? cluster,
        Resource? old,
        DesiredResource desired,
        CancellationToken cancellationToken
    )
    {
        var isDeclared = cluster is not null && known.Exists(resource => ReferenceEquals(resource, cluster));
        var related = new RelatedResourceSet(cluster is null ? known : known.Append(cluster), isComplete: isDeclared);
        var result = RuleSet.Validate(new RuleInput(old, desired.Value, related) { Time = services.Time.GetUtcNow() });
        foreach (var warning in result.Warnings)
            services.Console.Warn(warning.ToString());

        // The file may never have been applied, so only a plan can enforce the rules for updates.
        var byIsUpdate = result.Denials.ToLookup(denial => IsUpdateRule(denial.RuleId), denial => denial.ToString());
        foreach (var denial in byIsUpdate[true])
            services.Console.Warn($"if the previous manifest is already applied, this edit will be blocked: {denial}");

        List<string> denials = [.. byIsUpdate[false]];
        if (denials.Count == 0 && !isDeclared)
        {
            if (await lookup.FindDenialAsync(desired.Manifest, cancellationToken) is { } denial)
                denials.Add(denial);
            else if (lookup.Failure is not null)
                services.Console.Warn(
                    $"{(cluster is null ? "the grant and the policies" : "shared budgets and backups")} were not "
                        + "checked; "
                        + $"pass the directory with the cluster's manifest to --among ({lookup.Failure})"
                );
        }

        denials.ForEach(services.Console.NoteError);
        return denials.Count == 0;
    }

    private string Display(string path) => Path.GetRelativePath(services.WorkingDirectory, path);
}
