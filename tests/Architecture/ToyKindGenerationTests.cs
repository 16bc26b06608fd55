using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Tests.Architecture.ToyKind;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Checks that everything that is derived from the list of kinds includes a kind that a test adds.</summary>
public sealed class ToyKindGenerationTests
{
    [Theory]
    [InlineData("manifests/crds/gitopskafka.io_banners.yaml", "The text to display.")]
    [InlineData("manifests/crds/gitopskafka.io_banners.yaml", "oldSelf")]
    [InlineData("manifests/install/policies.yaml", "banners")]
    [InlineData("docs/spec/Banner.md", "BAN-01")]
    public void Generated_file_describes_the_kind(string path, string expected) =>
        Assert.Contains(expected, CrdFiles.All().Single(file => file.Path == path).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("crd-files", "gitopskafka.io_banners.yaml")]
    [InlineData("argocd-health", "gitopskafka.io_Banner:")]
    [InlineData("view-rules", "banners]")]
    [InlineData("reconciler-rules", "banners]")]
    [InlineData("worker-rules", "banners]")]
    [InlineData("worker-rules", "banners/status]")]
    [InlineData("webhook-rules", "banners]")]
    [InlineData("validating-rules", "banners]")]
    public void Manifest_section_lists_the_kind(string section, string expected) =>
        Assert.Contains(KindSections.All[section], line => line.Contains(expected, StringComparison.Ordinal));

    [Fact]
    public void Command_line_accepts_the_short_name() => Assert.Same(BannerKind.Instance, KindNames.Get("gkb"));

    [Fact]
    public void Webhook_warms_up_with_the_example_of_the_kind()
    {
        var responses = new WarmUpReviews(TimeProvider.System, NullLogger<UpdatePreview>.Instance).Run();

        Assert.Contains(responses, response =>
            response.Summary is { Kind: Banner.KindName, IsAllowed: true, IsDefaulting: false }
        );
    }
}
