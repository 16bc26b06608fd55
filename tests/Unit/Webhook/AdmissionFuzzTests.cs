using System.Buffers;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Support.Rules;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class AdmissionFuzzTests
{
    private static readonly int Rounds =
        Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 100_000 : 2_000;

    private static readonly RelatedResourceSet Related = new([Samples.Prod, Samples.Orders], isComplete: true);

    private readonly AdmissionReviewer _reviewer = new(() => Related, UpdatePreview.None, new FakeTimeProvider());

    [Fact]
    public void Any_input_gets_a_response_with_its_uid_or_a_single_line_error()
    {
        var mutator = new ReviewMutator(
            [
                Reviews.KubectlApply,
                Reviews.Update(Reviews.Orders, Reviews.Orders),
                Reviews.Create(Reviews.Prod, "KafkaCluster"),
                Reviews.Create(Reviews.Orders),
                Reviews.Scale(2),
                Reviews.Delete(Reviews.Orders),
            ],
            seed: 20
        );
        var validatedCount = 0;

        for (var round = 0; round < Rounds; round++)
        {
            var review = mutator.Next();
            validatedCount += Check(review, _reviewer.Review, round);
            Check(review, AdmissionReviewer.ReviewForDefaults, round);
        }

        // A lower count would mean that the mutated reviews are too malformed to reach the rules.
        Assert.InRange(validatedCount, Rounds / 10, Rounds);
    }

    /// <summary>Handles a review and checks that the response is well-formed.</summary>
    /// <returns>1 if the response is an AdmissionReview, or 0 if it is a plain-text error.</returns>
    private static int Check(byte[] review, Func<ReadOnlySequence<byte>, ReviewResponse> handler, int round)
    {
        try
        {
            var response = handler(new ReadOnlySequence<byte>(review));
            if (response.StatusCode == 200)
                AssertReviewResponse(review, response);
            else
                AssertErrorLine(response);
            return response.StatusCode == 200 ? 1 : 0;
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException(
                $"round {round}, review in base64: {Convert.ToBase64String(review)}",
                failure
            );
        }
    }

    private static void AssertReviewResponse(byte[] review, ReviewResponse response)
    {
        using var request = JsonDocument.Parse(review);
        var responseJson = response.ResponseJson();

        Assert.Equal(
            request.RootElement.GetProperty("request").GetProperty("uid").GetString(),
            responseJson.GetProperty("uid").GetString()
        );
        Assert.InRange(response.Warnings().Sum(warning => warning.Length), 0, 4096);
        if (!response.IsAllowed())
        {
            Assert.Equal(422, responseJson.GetProperty("status").GetProperty("code").GetInt32());
            Assert.NotEqual("", response.Message());
        }
    }

    private static void AssertErrorLine(ReviewResponse response)
    {
        Assert.Equal(400, response.StatusCode);
        Assert.NotEqual("", response.Text());
        Assert.DoesNotContain(response.Text(), char.IsControl);
    }
}
