using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// Describes every id that a message can end with: the rules of <see cref="RuleSet"/>, and the checks of files,
/// schemas, repositories and certificates, which belong to no kind. Immutable.
/// </summary>
internal static class RuleCatalog
{
    private const string SeeRepositoryLimits = "See 'gitopskafka docs limits.md#repository'.";
    private const string SeeManifestLimits = "See 'gitopskafka docs limits.md#manifests'.";

    public static ImmutableArray<RuleInfo> All { get; } =
    [.. RuleSet.All, .. Yaml(), .. Schema(), .. Git(), .. Certificates(), .. Admission()];

    private static RuleInfo[] Yaml() =>
        [
            Error(
                YamlRules.Syntax,
                "The file is valid YAML or JSON",
                "A document that cannot be parsed could hold a resource, and skipping it would delete that resource."
            ),
            Error(YamlRules.Tab, "Indentation uses spaces", "YAML does not allow tabs as indentation."),
            Error(
                YamlRules.Encoding,
                "The file is UTF-8, or UTF-16 with a byte order mark",
                "kubectl reads no other encoding."
            ),
            Error(
                YamlRules.FileTooLarge,
                "The file is within the size limit",
                $"Files are read into memory. {SeeRepositoryLimits}"
            ),
            Error(
                YamlRules.TooManyDocuments,
                "The file is within the document limit",
                $"Each document takes memory. {SeeManifestLimits}"
            ),
            Error(
                YamlRules.DuplicateKey,
                "Each key appears once in an object",
                "kubectl silently keeps the last value, which hides a merge mistake or a missing --- line."
            ),
            Error(
                YamlRules.KeyNotString,
                "Keys are strings",
                "JSON has no other keys. An unrendered {{ template }} also causes this error."
            ),
            Error(
                YamlRules.MergeKey,
                "A merge key (<<) refers to objects",
                "Only an object or a list of objects can be merged."
            ),
            Error(
                YamlRules.Tag,
                "Only standard tags are used",
                "Nothing evaluates a tag such as !env, so the value would not be the intended one."
            ),
            Error(
                YamlRules.TooManyNodes,
                "A document or resource is within the value limit",
                $"Each value takes memory. {SeeManifestLimits}"
            ),
            Error(
                YamlRules.TooDeep,
                "Nesting is within the depth limit",
                $"No resource needs more levels. {SeeManifestLimits}"
            ),
            Error(YamlRules.Number, "Numbers are finite", "JSON has no .inf or .nan."),
            Error(YamlRules.Alias, "Each alias has an anchor", "The anchor must be earlier in the same document."),
            Error(
                YamlRules.Character,
                "The text has no control characters",
                "YAML allows them only as escapes in double quotes."
            ),
            Error(YamlRules.Directive, "The file has no directives", "kubectl rejects lines such as %YAML 1.2."),
            Error(
                YamlRules.ConflictMarker,
                "The file has no Git conflict markers",
                "The merge conflict was committed without being resolved."
            ),
            Error(
                YamlRules.AliasExpansion,
                "Aliases are within the expansion limit",
                $"A small file with nested aliases can expand to gigabytes. {SeeManifestLimits}"
            ),
            Warning(
                YamlRules.Ambiguous,
                "Values mean the same to every YAML parser",
                "kubectl reads 010 as octal, lets a merge key replace the keys above it, and reads a:b as a key."
            ),
            Warning(
                YamlRules.NoManifests,
                "The input holds a GitOpsKafka resource",
                "Without any, the path is most likely wrong."
            ),
            Warning(
                YamlRules.Encrypted,
                "GitOpsKafka resources are not encrypted",
                "GitOpsKafka does not decrypt SOPS files. An encrypted resource is neither applied nor pruned."
            ),
            Error(
                YamlRules.Unquoted,
                "Values that kubectl, Kustomize or Helm would rewrite are quoted",
                "Without quotes, off becomes false, 1.10 becomes 1.1, and 0123 becomes 83."
            ),
            Error(
                YamlRules.Truncated,
                "More problems were found than are listed",
                "Fix the listed problems, then validate again."
            ),
        ];

    private static RuleInfo[] Schema() =>
        [
            Error(
                SchemaRules.UnknownField,
                "Fields exist in the schema",
                "An unknown field is usually a typo. List the fields with kubectl explain KIND.spec --recursive."
            ),
            Error(SchemaRules.WrongType, "Values have the type of their field", "The API server rejects other types."),
            Error(
                SchemaRules.Required,
                "Required fields are set",
                "The field has no default. A key without a value counts as not set."
            ),
            Error(
                SchemaRules.NotAllowed,
                "Values are among the allowed values",
                "The message lists them. This check also reports a mistyped apiVersion or kind."
            ),
            Error(SchemaRules.OutOfRange, "Numbers are within their range", "The API server rejects other numbers."),
            Error(
                SchemaRules.Pattern,
                "Strings match the pattern of their field",
                "Kubernetes restricts the characters of names, labels and some other fields."
            ),
            Error(
                SchemaRules.Length,
                "Strings and lists are within their length limits",
                "The API server rejects other lengths."
            ),
            Error(SchemaRules.Quantity, "Quantities are valid", "Write a Kubernetes quantity, such as 500m or 100Gi."),
            Error(
                SchemaRules.DuplicateItem,
                "List entries have distinct keys",
                "Kubernetes identifies the entries of this list by that field."
            ),
            Error(
                SchemaRules.ForbiddenField,
                "Manifests do not set server-side fields",
                "GitOpsKafka ignores fields such as status and metadata.uid, and an editor does not suggest them."
            ),
            Error(
                SchemaRules.DuplicateResource,
                "Each resource is defined once",
                "Two documents have the same kind, namespace and name, so the desired state is ambiguous."
            ),
            Error(
                SchemaRules.ManifestTooLarge,
                "A manifest fits into an event",
                "The reconciler blocks a larger one with the reason ManifestTooLarge, and applies the "
                    + $"others. {SeeManifestLimits}"
            ),
        ];

    private static RuleInfo[] Git() =>
        [
            Error("GIT-01", "Manifests are not symbolic links", "A link can point outside the repository."),
            Error("GIT-02", "Each file is within the size limit", $"Files are read into memory. {SeeRepositoryLimits}"),
            Error(
                "GIT-03",
                "The source is within the file limit",
                $"Each file takes memory and time. {SeeRepositoryLimits}"
            ),
            Error(
                "GIT-04",
                "All files together are within the size limit",
                $"Parsed files stay in memory. {SeeRepositoryLimits}"
            ),
            Warning(
                "GIT-05",
                "Manifests are not in submodules",
                "Submodules are not fetched. Track that repository with its own GitSource."
            ),
            Error(
                "GIT-06",
                "Folders are within the depth limit",
                $"Move the manifests to a higher folder. {SeeRepositoryLimits}"
            ),
            Error(
                "GIT-07",
                "A GitSource manages only its own namespace",
                "Only a GitSource in the reconciler's namespace may manage other namespaces, and only those that the "
                    + "reconciler watches."
            ),
            Error(
                "GIT-08",
                "The commit or tracked tag is signed by an allowed signer",
                "The source is configured to verify signatures."
            ),
            Error("GIT-09", "File names are distinct", "Rename the files whose names are not UTF-8."),
            Error(
                "GIT-10",
                "A tracked tag or a new default branch moves forward",
                "An older commit can delete topics and records. To roll back on purpose, set the commit or the branch."
            ),
            Error(
                "GIT-20",
                "Kustomizations and charts render",
                "The message has the cause. See 'gitopskafka docs repositories.md'."
            ),
            Error("GIT-21", "Kustomize and Helm are installed", "Rendering needs kustomize or helm on PATH."),
            Error(
                "GIT-22",
                "Rendering uses only files of the repository",
                "Rendering has no network access and runs no plugins. Commit remote bases and chart dependencies."
            ),
            Error(
                "GIT-23",
                "A render stays within its limits",
                "Time, memory, input and output are limited. "
                    + "See 'gitopskafka docs limits.md#rendering-and-other-files'."
            ),
            Warning(
                "GIT-24",
                "Kustomization files and Helm options take effect",
                "A file named Kustomization does not start a render next to plain manifests. Helm options need a chart."
            ),
            Warning(
                "GIT-25",
                "The overlays under a path describe different resources",
                "The reconciler rejects duplicates. Set the path of each source to one overlay."
            ),
            Error(
                "GIT-26",
                ".sourceignore is readable and leaves some manifests",
                "A revision in which every manifest is ignored is rejected. "
                    + "Ignored manifests are neither applied nor pruned."
            ),
        ];

    private static RuleInfo[] Certificates() =>
        [
            Error("CERT-001", "ca.crt holds certificates in PEM format", "Other formats cannot be read."),
            Error(
                "CERT-002",
                "ca.key holds an unencrypted private key in PEM format",
                "The worker signs certificates with this key."
            ),
            Error(
                "CERT-003",
                "ca.key matches the first certificate in ca.crt",
                "Clients cannot verify certificates that another key signed."
            ),
            Error("CERT-004", "The CA certificate has CA:TRUE", "Clients reject certificates from any other issuer."),
            Error(
                "CERT-005",
                "The CA certificate has the key usage keyCertSign",
                "Clients reject certificates from any other issuer."
            ),
            Error("CERT-006", "The CA certificate has not expired", "Clients reject certificates from an expired CA."),
            Error("CERT-007", "The CA's RSA key is long enough", "A short key is insecure."),
            Error("CERT-008", "The CA certificate is already valid", "Check its start date and the clocks."),
            Error(
                "CERT-009",
                "A user-provided CA has its own Secret",
                "No node trusts a CA that was written into a generated Secret. Name your Secret in the annotation."
            ),
            Error(
                "CERT-010",
                "The Secret of a user-provided CA exists",
                "Create it with the keys ca.crt and ca.key, or tls.crt and tls.key."
            ),
            Error(
                "CERT-011",
                "Rotation is requested only for a generated CA",
                "GitOpsKafka cannot rotate a user-provided CA. Replace the CA in its Secret."
            ),
            Error(
                "CERT-012",
                "The key of the CA is available",
                "Without it, the CA cannot issue certificates. Restore the Secret, or let a new CA take over."
            ),
            Error(
                "CERT-013",
                "A listener's Secret holds a certificate and its key",
                "Brokers cannot serve the user-provided certificate without both, in PEM format."
            ),
            Error(
                "CERT-014",
                "With internalTls, the clients CA is not the cluster CA or below it",
                "The internal ports would accept users, and a user that is named like a node would be a super user."
            ),
        ];

    private static RuleInfo[] Admission() =>
        [
            Error(
                "GEN-12",
                "Scale requests follow the rules for replicas",
                "The webhook validates kubectl scale and autoscalers as it validates an edit of the replicas field."
            ),
            Error(
                "GEN-147",
                "Only workers and administrators write the annotations, labels, field managers and records of workers",
                "They record what was checked and applied, so the webhook does not accept them from other users."
            ),
            Error(
                "GEN-187",
                "A namespace with retained Kafka volumes cannot be deleted",
                "Kubernetes deletes the PVCs of a namespace regardless of the reclaim policy and deletion protection."
            ),
            Error(
                "GEN-188",
                "A CRD of GitOpsKafka cannot be deleted while any of its resources exist",
                "Kubernetes deletes every resource of a CRD regardless of approvals and deletion protection."
            ),
            Error(
                "GEN-189",
                "The PVC of a cluster's node is deleted only with an approval",
                "The node loses its data at its next restart, and no other node may have a copy."
            ),
            Error(
                "GEN-190",
                "The Secret with the key of a cluster's CA is deleted only with an approval",
                "Without the key, the cluster gets a new CA, and clients that trust only the old one lose access."
            ),
            Error(
                "GEN-191",
                "kubectl sets no field that the manifest in Git omits",
                "Changes are planned from the manifest, so the resource would show a setting that no server has."
            ),
            Error(
                "GEN-195",
                "The record of a running operation is deleted only with an approval",
                "Without its record, an operation such as a node replacement stops halfway."
            ),
        ];

    private static RuleInfo Error(string id, string title, string rationale) =>
        new(id, Severity.Deny, [], RuleMoment.State, title, rationale);

    private static RuleInfo Warning(string id, string title, string rationale) =>
        new(id, Severity.Warn, [], RuleMoment.State, title, rationale);
}
