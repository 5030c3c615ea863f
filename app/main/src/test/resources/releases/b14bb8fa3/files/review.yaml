apiVersion: review.holdfast.dev/v1alpha1
kind: PlacementReview
spec: {lose: [zone=a]}
