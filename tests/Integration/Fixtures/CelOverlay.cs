using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// The Kustomize overlay that installs the product with the CEL validation for newer API servers, as described in
/// docs/install.md#validation-with-cel.
/// </summary>
internal static class CelOverlay
{
    /// <summary>Writes the overlay.</summary>
    /// <returns>The folder that contains its kustomization.</returns>
    public static string Write(TempFolder folder)
    {
        var overlay = folder.CreateFolder("overlay");
        File.WriteAllText(
            Path.Combine(overlay, "kustomization.yaml"),
            $"""
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            resources: [{RelativePath("install")}]
            components: [{RelativePath("cel")}]

            """
        );
        return overlay;

        string RelativePath(string name) =>
            Path.GetRelativePath(overlay, Path.Combine(Checkout.Root, "manifests", name));
    }
}
