namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Installs CRDs that have the names of Strimzi's kinds and accept any field.</summary>
internal static class StrimziCrds
{
    private const string AnyFields = "{type: object, x-kubernetes-preserve-unknown-fields: true}";

    /// <summary>Installs the kinds in version <c>v1</c>, and applies the resources.</summary>
    /// <param name="convertedKinds">
    /// Further kinds that are stored as <c>v1beta2</c> and lose fields in <c>v1</c>, as in Strimzi 0.49 to 0.51.
    /// </param>
    public static async Task InstallAsync(
        Kubectl kubectl,
        string[] kinds,
        string resources,
        params string[] convertedKinds
    )
    {
        string[] definitions =
        [
            .. kinds.Select(kind => Definition(kind, Version("v1", AnyFields))),
            .. convertedKinds.Select(kind =>
                Definition(kind, Version("v1beta2", AnyFields), Version("v1", "{type: object}", isStored: false))
            ),
        ];
        (await kubectl.ApplyAsync(string.Join("\n---\n", definitions), default)).EnsureSuccess();
        await kubectl.WaitForCrdsAsync(default);
        await Eventually.TrueAsync(
            async () => (await kubectl.ApplyAsync(resources, default)).ExitCode == 0,
            "the API server to accept Strimzi's resources"
        );
    }

    private static string Definition(string kind, params string[] versions) =>
        $$"""
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: {{kind.ToLowerInvariant()}}s.kafka.strimzi.io}
            spec:
              group: kafka.strimzi.io
              scope: Namespaced
              names: {kind: {{kind}}, plural: {{kind.ToLowerInvariant()}}s}
              versions: [{{string.Join(", ", versions)}}]
            """;

    private static string Version(string name, string schema, bool isStored = true) =>
        $"{{name: {name}, served: true, storage: {isStored}, schema: {{openAPIV3Schema: {schema} }} }}";
}
